package dev.synod.patterns.lock;

import org.jspecify.annotations.Nullable;

/**
 * Work under a lock.
 *
 * @param <T> what it returns
 * @param <X> what it throws
 */
@FunctionalInterface
public interface Action<T extends @Nullable Object, X extends Exception> {

  /** Does the work. To be safe, pass the token of the handle to the resources that it changes. */
  T run(LockHandle handle) throws X;
}
