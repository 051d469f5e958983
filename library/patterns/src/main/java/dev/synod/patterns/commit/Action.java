package dev.synod.patterns.commit;

import org.jspecify.annotations.Nullable;

/**
 * Work in a transaction that has a result.
 *
 * @param <T> what it returns
 * @param <X> what it throws
 */
@FunctionalInterface
public interface Action<T extends @Nullable Object, X extends Exception> {

  /**
   * Does the work with the resources that {@link Transaction#join} returns. An exception rolls
   * back.
   */
  T run(Transaction transaction) throws X;
}
