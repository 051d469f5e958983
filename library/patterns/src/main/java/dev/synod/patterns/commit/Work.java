package dev.synod.patterns.commit;

/**
 * Work in a transaction.
 *
 * @param <X> what it throws
 */
@FunctionalInterface
public interface Work<X extends Exception> {

  /**
   * Does the work with the resources that {@link Transaction#join} returns. An exception rolls
   * back.
   */
  void run(Transaction transaction) throws X;
}
