package dev.synod.patterns.idempotency;

/**
 * Thrown if stored data is well formed, but does not fit the classes of this version of the
 * application. Causes include an unknown enum constant and a component whose type has changed.
 * Another version may be able to process the data, so it should be left unchanged.
 */
public final class VersionMismatchException extends IllegalArgumentException {

  private static final long serialVersionUID = 1;

  /** Creates an exception whose message says what does not fit. */
  public VersionMismatchException(String message) {
    super(message);
  }

  /** Creates an exception with the failure that revealed the mismatch. */
  public VersionMismatchException(String message, Throwable cause) {
    super(message, cause);
  }
}
