package dev.synod.patterns.saga;

import dev.synod.patterns.work.UnitOfWork;

/**
 * The idempotency key of a saga step. The step's action, its retries and its compensation all
 * receive the same key.
 *
 * @param saga the name of the saga definition, with a suffix if an earlier saga used the same ID
 * @param id the saga's ID
 * @param step the name of the step
 */
public record StepKey(String saga, String id, String step) {

  /** Gives a unit the identity of this step. The action and the compensation differ in theirs. */
  UnitOfWork identify(UnitOfWork unit, Progress.Phase phase) {
    return unit.identifiedBy(
        phase.isForward() ? "saga action" : "saga compensation", saga, id, step);
  }

  /**
   * Returns the key as a string that can be sent to other services as an idempotency key. A
   * provider that binds a key to one request needs another key for the compensation, such as this
   * one with the suffix {@code /undo}.
   */
  @Override
  public String toString() {
    return saga + "/" + id + "/" + step;
  }
}
