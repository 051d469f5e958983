package dev.synod.patterns.observation;

/**
 * An event of a pattern. The application names resources, elections and scopes, so observers can
 * use them as labels if there are few. Events never contain keys of requests.
 */
public sealed interface Event {

  /**
   * A lock, or a permit of a semaphore, was acquired.
   *
   * @param resource the name of the resource
   * @param token the fencing token
   * @param waitedNanos from the call to the acquisition
   */
  record LockAcquired(String resource, long token, long waitedNanos) implements Event {}

  /**
   * A lock was not acquired by the deadline.
   *
   * @param resource the name of the resource
   * @param waitedNanos from the call to giving up
   */
  record LockTimedOut(String resource, long waitedNanos) implements Event {}

  /**
   * A lease was renewed.
   *
   * @param resource the name of the resource
   * @param token the fencing token, unchanged
   */
  record LeaseRenewed(String resource, long token) implements Event {}

  /**
   * A lease ended while its holder was still working.
   *
   * @param resource the name of the resource
   * @param token the fencing token, which is no longer valid
   * @param reason a human-readable explanation
   */
  record LeaseLost(String resource, long token, String reason) implements Event {}

  /**
   * A lock was released by its holder.
   *
   * @param resource the name of the resource
   * @param token the fencing token
   * @param heldNanos from the acquisition to the release
   */
  record LockReleased(String resource, long token, long heldNanos) implements Event {}

  /**
   * A resource refused a stale fencing token.
   *
   * @param resource that refused
   * @param token the refused token
   */
  record StaleTokenRefused(String resource, long token) implements Event {}

  /**
   * This candidate became the leader.
   *
   * @param election the name of the election
   * @param epoch of the leadership
   */
  record Elected(String election, long epoch) implements Event {}

  /**
   * This candidate is no longer the leader.
   *
   * @param election the name of the election
   * @param epoch of the leadership that ended
   * @param reason a description: handed over, or lost
   */
  record LeadershipEnded(String election, long epoch, String reason) implements Event {}

  /**
   * An idempotent action ran, and its definite outcome is stored.
   *
   * @param scope of the key
   * @param token the revision of the claim
   */
  record ActionCompleted(String scope, long token) implements Event {}

  /**
   * An idempotent action failed without an effect and may run again; its key was released.
   *
   * @param scope of the key
   * @param token the revision of the claim
   */
  record ActionReleased(String scope, long token) implements Event {}

  /**
   * The outcome of an idempotent action is unknown; its record is kept for reconciliation.
   *
   * @param scope of the key
   * @param token the revision of the claim
   */
  record OutcomeUnknown(String scope, long token) implements Event {}

  /**
   * A stored outcome was replayed, and the action did not run.
   *
   * @param scope of the key
   */
  record Replayed(String scope) implements Event {}

  /**
   * A key was used while its first use was still in progress.
   *
   * @param scope of the key
   */
  record Conflicted(String scope) implements Event {}

  /**
   * A key was used again with another request.
   *
   * @param scope of the key
   */
  record FingerprintMismatched(String scope) implements Event {}

  /**
   * The outcome of an operation of the store is unknown, and the operation is retried.
   *
   * @param key of the entry
   * @param reason that the store gave
   */
  record StoreUncertain(String key, String reason) implements Event {}
}
