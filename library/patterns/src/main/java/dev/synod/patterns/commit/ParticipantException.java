package dev.synod.patterns.commit;

import org.jspecify.annotations.Nullable;

/** A participant failed to carry out a request, or its outcome is unknown. */
public final class ParticipantException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final boolean rolledBack;

  /**
   * Creates the exception.
   *
   * @param message the request and its result
   * @param rolledBack whether the participant has surely rolled back its part
   */
  public ParticipantException(String message, boolean rolledBack, @Nullable Throwable cause) {
    super(message, cause);
    this.rolledBack = rolledBack;
  }

  /** Whether the participant has surely rolled back its part. */
  public boolean isRolledBack() {
    return rolledBack;
  }
}
