package dev.synod.patterns.lock;

/**
 * Work under a lock.
 *
 * @param <X> what it throws
 */
@FunctionalInterface
public interface Work<X extends Exception> {

  /** Does the work. */
  void run() throws X;
}
