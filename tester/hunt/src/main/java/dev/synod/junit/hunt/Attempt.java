package dev.synod.junit.hunt;

import dev.synod.junit.hunt.plan.Script;
import dev.synod.junit.hunt.result.Alarm;
import java.util.List;

/** The result of one arrangement of a trial. */
sealed interface Attempt {

  /** The arrangement has run to its end. */
  record Made(
      Script script,
      Performance performance,
      List<String> caveats,
      List<Alarm> alarms,
      boolean usedProcess)
      implements Attempt {

    boolean hasStateOf(Script other) {
      return script.host().before().equals(other.host().before());
    }

    boolean hasFinding() {
      return alarms.stream().anyMatch(each -> each.certainty() == Alarm.Certainty.FINDING);
    }
  }

  /** Another arrangement may do better. */
  record Unfit(String reason) implements Attempt {}

  /** Another arrangement may show more, because one of the calls changes nothing in this one. */
  record Postponed() implements Attempt {}

  /** No further arrangement is worth preparing. */
  record Impossible(String reason) implements Attempt {}

  /** The budget ended before the result, so the trial remains among the planned ones. */
  record Late() implements Attempt {}

  /** Returns whether no further attempt can change the result of the trial. */
  default boolean isFinal() {
    return this instanceof Late || (this instanceof Made made && made.hasFinding());
  }

  /**
   * Returns the result of a trial that has this attempt and a later one. An unfinished attempt
   * outranks a pass, because the trial has passed only if both have.
   */
  default Attempt or(Attempt later) {
    return rankOf(later) > rankOf(this) ? later : this;
  }

  private static int rankOf(Attempt attempt) {
    return switch (attempt) {
      case Postponed postponed -> 0;
      case Unfit unfit -> unfit.reason().isEmpty() ? 0 : 1;
      case Impossible impossible -> 2;
      case Made made when made.alarms().isEmpty() -> 3;
      case Made made when !made.hasFinding() -> 4;
      case Late late -> 5;
      case Made made -> 6;
    };
  }
}
