package dev.synod.review.rules;

import java.util.stream.Stream;

/** Whether a data store meets an objective. */
public enum Answer {
  HOLDS,
  VIOLATED,
  UNKNOWN;

  static Answer of(boolean holds) {
    return holds ? HOLDS : VIOLATED;
  }

  /** Returns the answer on which all possibilities agree, and otherwise {@link #UNKNOWN}. */
  public static Answer agreed(Stream<Answer> possibilities) {
    return possibilities.reduce((one, other) -> one == other ? one : UNKNOWN).orElse(UNKNOWN);
  }
}
