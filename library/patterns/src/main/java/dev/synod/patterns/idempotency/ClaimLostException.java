package dev.synod.patterns.idempotency;

/** The lease of an idempotent action ended while it ran. Another attempt may be running. */
public final class ClaimLostException extends RuntimeException {
  private static final long serialVersionUID = 1;

  ClaimLostException(String message) {
    super(message);
  }
}
