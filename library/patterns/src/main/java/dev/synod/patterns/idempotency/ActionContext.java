package dev.synod.patterns.idempotency;

import dev.synod.patterns.lease.Lease;
import dev.synod.patterns.work.KeyedRequests;
import dev.synod.patterns.work.NamedKeys;
import dev.synod.patterns.work.TakenKeys;
import dev.synod.patterns.work.UnitOfWork;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Gives a running idempotent action access to its fencing token, its remaining lease time, and
 * idempotency keys for downstream services.
 */
public final class ActionContext {

  private final IdempotencyScope scope;
  private final IdempotencyKey key;
  private final long token;
  private final Optional<Lease> lease;
  private final StoreId store;
  private final boolean hasRunKeys;
  private volatile @Nullable TakenKeys keys;
  private volatile boolean startsWithCall;

  ActionContext(
      IdempotencyScope scope,
      IdempotencyKey key,
      long token,
      Optional<Lease> lease,
      StoreId store,
      boolean hasRunKeys) {
    this.scope = scope;
    this.key = key;
    this.token = token;
    this.lease = lease;
    this.store = store;
    this.hasRunKeys = hasRunKeys;
  }

  /**
   * Returns the context of the action or {@code @Idempotent} method that the calling thread runs.
   * The context can be passed to other threads.
   *
   * @throws IllegalStateException if the thread runs no such action, or a saga step within one
   */
  public static ActionContext current() {
    if (UnitOfWork.current().requests().map(KeyedRequests::run).orElse(null)
        instanceof RequestRun request) {
      return request.context();
    }
    throw new IllegalStateException(
        "this thread runs no @Idempotent method, or the request has no idempotency key. Call"
            + " ActionContext.current() in the method's own thread, and pass the result on. In a"
            + " task or a saga step, call keyFor on its Task or StepKey");
  }

  void begin(TakenKeys ofAttempt) {
    keys = ofAttempt;
  }

  /**
   * Returns the fencing token, which is greater than that of any earlier attempt with the same key.
   * A resource that rejects lower tokens is protected from abandoned attempts.
   */
  public long token() {
    return token;
  }

  /**
   * Returns the time remaining on the lease, during which no other attempt can start. The lease is
   * renewed in the background. In a joined transaction, the time is unlimited.
   */
  public Duration remaining() {
    return lease.map(Lease::remaining).orElse(Duration.ofNanos(Long.MAX_VALUE));
  }

  /**
   * Verifies locally that this attempt still holds its lease. Call this method before a step that
   * is not fenced. The lease can still be lost immediately afterward; only a resource that checks
   * the {@link #token} detects that case.
   *
   * @throws ClaimLostException if another attempt may have started; the outcome is then recorded as
   *     unknown
   */
  public void checkStillOwner() {
    if (lease.isPresent() && !lease.get().isValid()) {
      throw new ClaimLostException(
          "the claim with token %d was lost: %s"
              .formatted(token, lease.get().lossReason().orElse("the lease has ended")));
    }
  }

  /**
   * Declares that the action has no effect unless one of its calls is sent: it changes nothing
   * before its first call, nor after that call is rejected. If the action then fails, and its calls
   * were all rejected by a bulkhead, a circuit breaker or a deadline, the key is released for a
   * retry instead of awaiting reconciliation.
   *
   * <p>Only calls made through {@code Calls} are known. A task, a saga or a nested idempotent
   * action counts as a call that was sent, if the action's thread starts it. So does a call with
   * {@code once} or {@code keyed} that any thread outside such work sends while the action runs.
   * The first release is logged.
   */
  public void declareStartsWithCall() {
    startsWithCall = true;
  }

  boolean startsWithCall() {
    return startsWithCall;
  }

  /**
   * Returns the idempotency key for one request of this action. The key is the same in all
   * attempts, in any thread and on any instance. Send it with the request, as in the header {@code
   * Idempotency-Key}.
   *
   * <p>The key derives from the store's ID, the scope and the client's key. A client that reuses
   * its key after the retention period therefore causes the same keys again.
   *
   * @param name identifies the request among those of the action, such as {@code charge} or the ID
   *     of an item. It must be the same in all attempts.
   * @throws IllegalArgumentException if the name is blank
   * @throws IllegalStateException if the attempt has ended and has recorded that it sent nothing
   * @throws dev.synod.patterns.store.StoreException if the store's ID cannot be read; each process
   *     reads it once
   */
  public UUID keyFor(String name) {
    return Objects.requireNonNull(keys).take(namedKeys(store.get()), name);
  }

  /** A process that has not read the store's ID has given out no key. */
  boolean isNamedKey(String sent) {
    return store.ifRead().filter(id -> namedKeys(id).contains(sent)).isPresent();
  }

  /** A rollback leaves no record of the mode, so the keys must not depend on strict mode. */
  private NamedKeys namedKeys(String storeId) {
    return new NamedKeys(List.of("request", IdempotencyKeyGenerator.storeKey(scope, key), storeId));
  }

  /**
   * Returns an idempotency key for a call to a downstream service. The key is the same on every
   * attempt. With {@code synod.strict=true}, it also differs between stores. New code uses {@link
   * #keyFor}, whose keys differ from these.
   *
   * @param step a name for the call that is unique within the action
   */
  public IdempotencyKey downstreamKey(String step) {
    Objects.requireNonNull(keys).takeRunKey();
    String name = hasRunKeys ? store.get() + "\0" + step : step;
    return IdempotencyKeyGenerator.downstream(scope, key, name);
  }
}
