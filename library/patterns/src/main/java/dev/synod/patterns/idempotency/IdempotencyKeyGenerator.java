package dev.synod.patterns.idempotency;

import java.util.HexFormat;

/** Derives keys from a scope and a client's key: for the store, and for the services called. */
public final class IdempotencyKeyGenerator {

  private static final String PREFIX = "idempotency/";

  private IdempotencyKeyGenerator() {}

  /**
   * The key of the record in the store: 76 characters, from which neither tenant nor client's key
   * can be read. Different scopes and keys give different results, even if their concatenations are
   * equal.
   */
  public static String storeKey(IdempotencyScope scope, IdempotencyKey key) {
    return PREFIX + hex(fields("synod/idempotency/record/1", scope, key));
  }

  /**
   * The key to send with a call to another service, the same at each attempt: so that this service
   * can recognise repetitions too.
   *
   * @param step the name of the call, unique within the action
   */
  public static IdempotencyKey downstream(IdempotencyScope scope, IdempotencyKey key, String step) {
    return new IdempotencyKey(hex(fields("synod/idempotency/downstream/1", scope, key).add(step)));
  }

  private static FieldDigest fields(String tag, IdempotencyScope scope, IdempotencyKey key) {
    return new FieldDigest(tag).add(scope.tenant()).add(scope.operation()).add(key.value());
  }

  private static String hex(FieldDigest fields) {
    return HexFormat.of().formatHex(fields.sum());
  }

  /** The prefix of all records in the store. */
  static String prefix() {
    return PREFIX;
  }
}
