package dev.synod.driver.repair;

/** Says in a clause why a repair does not fit the code. */
public final class Declined extends RuntimeException {

  private static final long serialVersionUID = 1;

  Declined(String reason) {
    super(reason, null, false, false);
  }

  static void when(boolean condition, String reason) {
    if (condition) {
      throw new Declined(reason);
    }
  }
}
