package dev.synod.review.application.operation;

import java.util.Set;
import java.util.stream.Stream;

/**
 * A value in terms of its sources. Nothing is known about a value that has none.
 *
 * @param results the results of earlier effects that went into the value
 * @param constant the literal or the name of the constant, if the value is one; otherwise empty
 */
public record Symbol(
    Set<Origin> results, Set<Origin> parameters, String constant, Variation variation) {
  /** How the value differs between two executions with equal sources. */
  public enum Variation {
    NONE,
    /** The present time or a small random number, which may differ. */
    POSSIBLE,
    /** A random value, which is taken never to repeat. */
    RANDOM
  }

  public static final Symbol UNKNOWN = of(Set.of());

  /** The value of a column in one of several alternatives of a condition. */
  public static final Symbol ALTERNATIVE = new Symbol(Set.of(), Set.of(), "?", Variation.NONE);

  public static Symbol of(Set<Origin> results) {
    return new Symbol(results, Set.of(), "", Variation.NONE);
  }

  public Stream<Origin> sources() {
    return Stream.concat(results.stream(), parameters.stream());
  }

  public boolean hasSources() {
    return !results.isEmpty() || !parameters.isEmpty();
  }

  public boolean random() {
    return variation == Variation.RANDOM;
  }

  public boolean varies() {
    return variation != Variation.NONE;
  }
}
