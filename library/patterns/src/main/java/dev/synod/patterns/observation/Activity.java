package dev.synod.patterns.observation;

/** An activity with a duration. */
public sealed interface Activity {

  /**
   * Waiting for a lock.
   *
   * @param resource the locked resource
   */
  record LockWait(String resource) implements Activity {}

  /**
   * Work under a lock.
   *
   * @param resource the locked resource
   * @param token the fencing token
   */
  record GuardedWork(String resource, long token) implements Activity {}

  /**
   * Being the leader.
   *
   * @param election the name of the election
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
