package dev.synod.spring.operation;

/** The subject of an action is as the operator saw it, but its state does not allow the action. */
final class ConflictException extends RuntimeException {
  private static final long serialVersionUID = 1;

  ConflictException(String message) {
    super(message);
  }
}
