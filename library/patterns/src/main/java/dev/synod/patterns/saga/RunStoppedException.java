package dev.synod.patterns.saga;

/** The saga continues in another process, or later. */
final class RunStoppedException extends Exception {
  private static final long serialVersionUID = 1;

  RunStoppedException(String reason) {
    super(reason, null, false, false);
  }
}
