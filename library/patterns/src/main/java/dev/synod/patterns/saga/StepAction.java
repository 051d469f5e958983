package dev.synod.patterns.saga;

/**
 * The action or the compensation of a step.
 *
 * @param <T> the data of the saga
 */
@FunctionalInterface
public interface StepAction<T> {

  /**
   * Runs the action. It may be called again, also by another process, while its outcome is unknown:
   * the participant must recognise repetitions by the key.
   *
   * @return the data that later steps and compensations get
   * @throws StepRefusedException if it had no effect, and will have none
   * @throws Exception if the outcome is unknown
   */
  T run(T data, StepKey key) throws Exception;
}
