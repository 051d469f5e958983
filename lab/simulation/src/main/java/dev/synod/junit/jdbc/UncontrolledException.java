package dev.synod.junit.jdbc;

/** The database did or would do something that the simulation cannot control. Ends the test. */
final class UncontrolledException extends RuntimeException {

  UncontrolledException(String reason) {
    super(reason);
  }

  UncontrolledException(String reason, Throwable cause) {
    super(reason + ": " + cause.getMessage(), cause);
  }
}
