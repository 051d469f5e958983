package dev.synod.driver.runner;

/** The project cannot be hunted. The message is one line, and says what the user can do. */
public final class UnusableProjectException extends RuntimeException {

  private static final long serialVersionUID = 1;

  public UnusableProjectException(String message) {
    super(message);
  }
}
