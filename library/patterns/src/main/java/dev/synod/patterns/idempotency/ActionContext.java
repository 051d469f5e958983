package dev.synod.patterns.idempotency;

import dev.synod.patterns.lease.Lease;
import dev.synod.patterns.work.Run;
import java.time.Duration;
import java.util.Optional;

/**
 * Gives a running idempotent action access to its fencing token, its remaining lease time, and
 * idempotency keys for downstream services.
 */
public final class ActionContext {

  private final IdempotencyScope scope;
  private final IdempotencyKey key;
  private final long token;
  private final Optional<Lease> lease;
  private final Run run;
  private volatile boolean startsWithCall;

  ActionContext(
      IdempotencyScope scope, IdempotencyKey key, long token, Optional<Lease> lease, Run run) {
    this.scope = scope;
    this.key = key;
    this.token = token;
    this.lease = lease;
    this.run = run;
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
   * Returns an idempotency key for a call to a downstream service. The key is the same on every
   * attempt. With {@code synod.strict=true}, it also differs between stores.
   *
   * @param step a name for the call that is unique within the action
   */
  public IdempotencyKey downstreamKey(String step) {
    String name = run.id().map(id -> id + "\0" + step).orElse(step);
    return IdempotencyKeyGenerator.downstream(scope, key, name);
  }
}
