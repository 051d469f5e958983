package dev.synod.patterns.saga;

/** A step refused: it had no effect, and will have none. */
public final class StepRefusedException extends Exception {

  private static final long serialVersionUID = 1;

  /** Creates the exception with a reason, which is stored with the saga. */
  public StepRefusedException(String reason) {
    super(reason);
  }
}
