package dev.synod.patterns.call;

import org.jspecify.annotations.Nullable;

/**
 * The deadline of a call passed before an answer arrived. The call may have taken effect, or still
 * may.
 */
public final class DeadlineExceededException extends RuntimeException {

  private static final long serialVersionUID = 1;

  DeadlineExceededException(String what, @Nullable Throwable cause) {
    super(what, cause);
  }
}
