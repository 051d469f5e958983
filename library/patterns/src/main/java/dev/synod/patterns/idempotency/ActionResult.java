package dev.synod.patterns.idempotency;

/**
 * The result of an action.
 *
 * @param <T> the type of the result
 */
public sealed interface ActionResult<T> {

  /**
   * A final result, which every repetition gets: a success, or a permanent refusal.
   *
   * @param value the result
   */
  record Definite<T>(T value) implements ActionResult<T> {}

  /**
   * The action had no effect and may run again; the key is released.
   *
   * @param reason a human-readable explanation
   */
  record Retryable<T>(String reason) implements ActionResult<T> {}

  /**
   * It is unknown whether the action had an effect, for example after a timeout. The record stays
   * until somebody reconciles it.
   *
   * @param reason a human-readable explanation
   */
  record Unknown<T>(String reason) implements ActionResult<T> {}
}
