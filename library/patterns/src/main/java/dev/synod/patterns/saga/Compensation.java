package dev.synod.patterns.saga;

/**
 * The compensation of a step: it cancels an order or refunds a payment, for example.
 *
 * @param <T> the data of the saga
 */
@FunctionalInterface
public interface Compensation<T> {

  /**
   * Compensates the step. The action may have had no effect, or may arrive later: the participant
   * must then record the key as compensated, and refuse the action.
   *
   * @param data the data after the last successful step
   * @throws Exception if it must be retried
   */
  void undo(T data, StepKey key) throws Exception;
}
