package dev.synod.patterns.saga;

/** The result of sending a signal to a saga. It is final once the sender's transaction commits. */
public enum SignalResult {
  /**
   * The signal is stored, and the wait can no longer time out. If no saga ever receives the signal,
   * it becomes a dead letter in the queue {@code saga/NAME}.
   */
  ACCEPTED,
  /** A signal with this name was accepted earlier. The first payload counts. */
  DUPLICATE,
  /**
   * The saga will not receive the signal, because its deadline has passed, the wait was skipped, or
   * the saga was compensated. The payload is dropped, so the sender must undo what the signal
   * announces.
   */
  TOO_LATE
}
