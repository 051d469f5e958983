package dev.synod.cli.prove;

import dev.synod.cli.terminal.Terminal;
import dev.synod.core.evidence.Evidence;
import dev.synod.core.evidence.Evidence.Finding;
import dev.synod.core.guarantee.Verdict;
import dev.synod.core.guarantee.Witness;
import dev.synod.prover.scenario.Scenario;
import dev.synod.simulator.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Reports runs that do not end. */
final class UnfinishedRuns {

  private UnfinishedRuns() {}

  /** The evidence of a run that the watchdog has given up. Prints where it is. */
  static Evidence hung(Scenario scenario, Watchdog.HangException hang, Terminal terminal) {
    terminal.error("");
    terminal.error(
        "synod: seed %d %s. Stack trace:"
            .formatted(hang.seed(), hang.isCertain() ? "hangs" : "is still running"));
    for (StackTraceElement frame : hang.getStackTrace()) {
      terminal.error("synod:   at " + frame);
    }
    return new Evidence(
        scenario.subject(),
        scenario.description(),
        hang.seed(),
        1,
        0,
        0,
        new TreeMap<>(),
        Evidence.Exercise.NONE,
        List.of(hang.isCertain() ? stuck(scenario, hang) : unknown(scenario, hang.seed())),
        List.of(),
        0,
        null);
  }

  private static Finding stuck(Scenario scenario, Watchdog.HangException hang) {
    String explanation =
        "seed %d made no progress for %d s and is stuck at %s; replay: %s"
            .formatted(
                hang.seed(),
                Watchdog.PATIENCE.toSeconds(),
                hang.getStackTrace()[0],
                scenario.replay(hang.seed()));
    Witness witness = new Witness.OfState(Violation.STEPS_COMPLETE, explanation, -1, 0);
    return new Finding(witness.guarantee(), new Verdict.Violated(witness));
  }

  /** The evidence of the seeds before one that was still running long after the time limit. */
  static Evidence stalled(Scenario scenario, Evidence before, long seed) {
    List<Finding> findings = new ArrayList<>(before.findings());
    findings.removeIf(finding -> finding.guarantee().equals(Violation.STEPS_COMPLETE));
    findings.add(unknown(scenario, seed));
    return before.withFindings(findings);
  }

  private static Finding unknown(Scenario scenario, long seed) {
    String reason =
        "seed %d did not finish within the time limit; replay: %s"
            .formatted(seed, scenario.replay(seed));
    return new Finding(Violation.STEPS_COMPLETE, new Verdict.Unknown(reason, Verdict.Effort.NONE));
  }
}
