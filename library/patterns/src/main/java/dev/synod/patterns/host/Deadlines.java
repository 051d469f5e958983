package dev.synod.patterns.host;

import dev.synod.patterns.api.Internal;

/** Compares values of {@link Host#nanoTime}, which can overflow. */
@Internal
public final class Deadlines {
  private Deadlines() {}

  /** Returns the deadline that comes first. */
  public static long earliest(long one, long other) {
    return one - other < 0 ? one : other;
  }
}
