package dev.synod.testing;

/** Keeps external programs out of {@code ./synod test}, which needs only a JDK. */
public final class Tier {

  static final String FIRST = "synod.tests.first-tier";

  private Tier() {}

  /**
   * Called by a fixture before it starts an external program.
   *
   * @throws IllegalStateException if the running test is not an {@link Integration} test
   */
  public static void requireIntegration(String program) {
    if (Boolean.getBoolean(FIRST)) {
      throw new IllegalStateException(
          "this test starts " + program + ", so it must be annotated with @Integration");
    }
  }
}
