package dev.synod.junit.diagnosis;

import dev.synod.core.fault.Advice;
import dev.synod.core.fault.Fact;
import dev.synod.core.fault.FaultKind;
import dev.synod.junit.outcome.Difference;
import dev.synod.junit.trace.Trace;
import java.util.List;
import java.util.Optional;

/**
 * An anomaly in a run.
 *
 * @param story a sentence about what the threads did
 * @param lines the indexes of the events that form it
 */
record Diagnosis(FaultKind anomaly, String story, List<Integer> lines, List<Fact> facts) {

  Diagnosis(FaultKind anomaly, String story, List<Integer> lines) {
    this(anomaly, story, lines, anomaly == FaultKind.STALE_KEY ? List.of(Fact.REDIS) : List.of());
  }

  /** Returns the anomaly among the events of concurrent threads, if one is recognized. */
  static Optional<Diagnosis> of(List<Trace.Line> lines, List<Difference> differences) {
    List<Access> accesses = Access.of(lines);
    return new SharingRules(lines)
        .find()
        .or(new FailureRules(lines, accesses)::find)
        .or(new RaceRules(lines, accesses, differences)::find)
        .or(new StatementRules(lines, accesses)::find)
        .or(new KeyRules(lines)::find)
        .or(new SharingRules(lines)::sessionLeak);
  }

  /** Returns the two lines of a report that name the anomaly and its fix. */
  String text() {
    return "likely anomaly%s: %s. %s\nusual fix: %s\n"
        .formatted(lines.isEmpty() ? "" : " (✗)", anomaly.title(), story, cause().advice().fix());
  }

  Account.Cause cause() {
    return new Account.Cause(new Advice(anomaly, facts), story);
  }

  Diagnosis with(List<Fact> known) {
    return new Diagnosis(anomaly, story, lines, known);
  }

  static Optional<Diagnosis> found(FaultKind anomaly, String story, Integer... lines) {
    return Optional.of(new Diagnosis(anomaly, story, List.of(lines)));
  }
}
