package dev.synod.inspection.server;

/** A database cannot be read. The message gives the reason in one line, without secrets. */
public final class InspectionException extends RuntimeException {

  private static final long serialVersionUID = 1;

  private final boolean passwordMissing;

  public InspectionException(String message) {
    this(message, false);
  }

  /**
   * An exception.
   *
   * @param passwordMissing whether the server asks for a password, and none was given
   */
  public InspectionException(String message, boolean passwordMissing) {
    super(message);
    this.passwordMissing = passwordMissing;
  }

  /** Whether the server asks for a password, and none was given. */
  public boolean isPasswordMissing() {
    return passwordMissing;
  }
}
