package dev.synod.testing;

/** The number of seeds, rounds or kills of a {@link Scaled} test. */
public final class Cases {

  private Cases() {}

  /** Returns the second number if the system property {@code synod.soak} is true. */
  public static int of(int inSuite, int inSoak) {
    return Boolean.getBoolean("synod.soak") ? inSoak : inSuite;
  }
}
