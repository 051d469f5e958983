package dev.synod.patterns.call;

/**
 * A call was refused before it was sent, so it had no effect: the service is overloaded, or a limit
 * is reached.
 */
public final class CallRefusedException extends RuntimeException {

  private static final long serialVersionUID = 1;

  /** Creates the exception, without a stack trace, to be cheap under overload. */
  public CallRefusedException(String reason) {
    super(reason, null, false, false);
  }
}
