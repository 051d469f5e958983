package dev.synod.patterns.saga;

import dev.synod.patterns.idempotency.Failure;
import dev.synod.patterns.work.UnsafeRequestException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/**
 * The failure of one attempt of an action or a compensation.
 *
 * @param step the name of the step or branch
 */
record StepFailure(String step, Throwable thrown) {

  /** The result of a branch cannot be merged, and a retry would return the same result. */
  static final class MergeFailedException extends Exception {
    private static final long serialVersionUID = 1;

    MergeFailedException(String message, Throwable cause) {
      super(message, cause);
    }
  }

  /** The failure of a step that was interrupted because it took too long. */
  static StepFailure timeout(String step, Duration limit, Throwable thrown) {
    TimeoutException tooLong = new TimeoutException("timed out after " + limit);
    if (!(thrown instanceof InterruptedException)) {
      tooLong.initCause(thrown);
    }
    return new StepFailure(step, tooLong);
  }

  boolean isRefusal() {
    return thrown instanceof StepRefusedException;
  }

  /** Returns the exception that requires an operator, if the step has met one. */
  Optional<UnsafeRequestException> unsafeRequest() {
    return thrown instanceof UnsafeRequestException unsafe ? Optional.of(unsafe) : Optional.empty();
  }

  /** Whether a retry is unlikely to help. */
  boolean isPermanent() {
    return isRefusal() || thrown instanceof MergeFailedException || unsafeRequest().isPresent();
  }

  String reason() {
    return isPermanent() ? String.valueOf(thrown.getMessage()) : Failure.describe(thrown);
  }
}
