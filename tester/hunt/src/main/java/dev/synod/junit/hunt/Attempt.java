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
  }

  /** Another arrangement may do better. */
  record Unfit(String reason) implements Attempt {}

  /** Another arrangement may show more, because one of the calls changes nothing in this one. */
  record Postponed() implements Attempt {}

  /** No further arrangement is worth preparing. */
  record Impossible(String reason) implements Attempt {}

  /** The budget ended before the result, so the trial remains among the planned ones. */
  record Late() implements Attempt {}
}
