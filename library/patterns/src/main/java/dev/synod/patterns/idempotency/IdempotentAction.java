package dev.synod.patterns.idempotency;

/**
 * An action that must take effect once.
 *
 * @param <T> the type of the result
 */
public interface IdempotentAction<T> {

  /**
   * Runs the action.
   *
   * @param context the fencing token for resources, and the keys for other services
   * @throws Exception if it fails; {@link FailureClassifier} decides what that says about the
   *     effect
   */
  ActionResult<T> run(ActionContext context) throws Exception;
}
