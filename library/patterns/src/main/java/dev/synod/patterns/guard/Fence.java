package dev.synod.patterns.guard;

import dev.synod.patterns.store.StoreException;

/**
 * Stores the greatest fencing token of each resource, separately from the resource: for effects
 * that cannot be written in one step with the token. Thread-safe.
 */
public interface Fence {

  /**
   * Stores a token, or refuses it. Call it before each change to the resource.
   *
   * @param token positive
   * @throws StaleTokenException if a greater one has been seen
   * @throws IllegalArgumentException for a token that is not positive, or a bad name
   * @throws StoreException if it is unknown whether the token was stored
   * @throws InterruptedException between attempts
   */
  void admit(String resource, long token) throws InterruptedException;
}
