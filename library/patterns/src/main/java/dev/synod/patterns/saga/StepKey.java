package dev.synod.patterns.saga;

import dev.synod.patterns.work.NamedKeys;
import dev.synod.patterns.work.TakenKeys;
import java.util.List;
import java.util.UUID;

/**
 * The idempotency key of a saga step. The step's action, its retries and its compensation all
 * receive the same key.
 *
 * @param saga the name of the saga definition. It has a suffix after {@code ~} if an earlier saga
 *     used the same ID, or if the saga was started with {@code synod.strict=true}. In that mode, no
 *     other saga has the same keys, even in another store.
 * @param id the saga's ID
 * @param step the name of the step
 */
public record StepKey(String saga, String id, String step) {

  /**
   * Returns the idempotency key for one request of the step's action. The key is the same in all
   * attempts, in any thread and on any instance. Send it with the request, as in the header {@code
   * Idempotency-Key}. A compensation gets the same key, and can repeat the request to learn its
   * result.
   *
   * <p>If the saga was started with {@code synod.strict=true}, no other saga has the key.
   * Otherwise, a saga with the same name and ID has it too, if that saga is in another store, or
   * begins after this one has been deleted.
   *
   * @param name identifies the request among those of the action, such as {@code charge} or the ID
   *     of an item. It must be the same in all attempts.
   * @throws IllegalArgumentException if the name is blank
   * @throws IllegalStateException if the attempt has ended and has recorded that it sent nothing
   */
  public UUID keyFor(String name) {
    return TakenKeys.of(this).take(actionKeys(), name);
  }

  /**
   * Like {@link #keyFor}, for a request that only the compensation sends, such as a refund. The key
   * differs from all keys of the action, and its lifetime begins with the compensation.
   */
  public UUID compensationKeyFor(String name) {
    return TakenKeys.of(this).take(compensationKeys(), name);
  }

  /**
   * Returns the exception with which a step refuses because the provider has declined a request, as
   * in {@code throw key.declined("charge", "the card was declined")}. Synod recognizes status 402
   * by itself, but not a decline in the body of a success, or in the result of an SDK.
   *
   * <p>The statement covers only the latest result for that key in this attempt. The saga is still
   * parked if that request is unanswered, or if another request of its pivot has succeeded.
   *
   * @param name the request's name in {@link #keyFor}
   * @param reason stored with the saga
   */
  public StepRefusedException declined(String name, String reason) {
    TakenKeys.of(this).decline(keyFor(name));
    return new StepRefusedException(reason);
  }

  NamedKeys actionKeys() {
    return new NamedKeys(List.of("saga action", saga, id, step));
  }

  NamedKeys compensationKeys() {
    return new NamedKeys(List.of("saga compensation", saga, id, step));
  }

  /**
   * Returns the key of the whole step, which a participant passes to its {@link StepGuard}. For a
   * provider's idempotency key, use {@link #keyFor}, because this text has no limit on its length.
   */
  @Override
  public String toString() {
    TakenKeys.of(this).takeRunKey();
    return text();
  }

  /** Returns what {@link #toString} does, without recording that the application has the key. */
  String text() {
    return saga + "/" + id + "/" + step;
  }
}
