package dev.synod.patterns.saga;

/**
 * The outcome of a saga.
 *
 * @param <T> its data
 */
public sealed interface SagaOutcome<T> {

  /** All steps have succeeded. */
  record Completed<T>(T data) implements SagaOutcome<T> {}

  /**
   * The saga was compensated.
   *
   * @param data the data after the last successful step
   * @param reason why, as a message
   */
  record Compensated<T>(T data, String reason) implements SagaOutcome<T> {}

  /**
   * A step or a compensation has failed too often. The saga waits for an operator.
   *
   * @param step its name
   * @param reason the message of its last failure
   */
  record Parked<T>(String step, String reason) implements SagaOutcome<T> {}

  /**
   * The saga is still running. Another process works on it, or will take it over when the lease
   * ends.
   *
   * @param reason a human-readable explanation
   */
  record UnderWay<T>(String reason) implements SagaOutcome<T> {}
}
