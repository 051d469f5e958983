package dev.synod.patterns.observation;

/** An activity with a duration. */
public sealed interface Activity {

  /**
   * Waiting for a lock.
   *
   * @param resource that it guards
   */
  record LockWait(String resource) implements Activity {}

  /**
   * Work under a lock.
   *
   * @param resource that it guards
   * @param token the fencing token
   */
  record GuardedWork(String resource, long token) implements Activity {}

  /**
   * Being the leader.
   *
   * @param election in which
   * @param epoch of the leadership
   */
  record Leadership(String election, long epoch) implements Activity {}

  /**
   * Running an idempotent action.
   *
   * @param scope of its key
   * @param token the revision of the claim
   */
  record IdempotentAction(String scope, long token) implements Activity {}
}
