package dev.synod.checker.linearizability;

/**
 * A set of configurations that were visited: the next return, the state, and which open calls have
 * taken effect.
 */
interface Configurations {

  /**
   * Adds a configuration.
   *
   * @param calls the words of the sets of open calls, from {@code offset}
   * @return whether it has to be visited
   */
  boolean add(int next, int state, long[] calls, int offset);

  /** The states of the configurations at this return, in ascending order. */
  int[] statesAt(int next);

  /** The bytes to give back when the set is forgotten. */
  long bytes();
}
