package dev.synod.junit.outcome;

import dev.synod.core.api.Internal;
import java.util.List;

/** Compares outcomes up to a consistent renaming of generated values. */
@Internal
public final class Matching {

  private Matching() {}

  /** Returns the differences from a serial order, which are none if the outcomes are equal. */
  public static List<Difference> differences(
      Outcome observed, List<Outcome> samples, Exclusions exclusions) {
    throw new UnsupportedOperationException();
  }
}
