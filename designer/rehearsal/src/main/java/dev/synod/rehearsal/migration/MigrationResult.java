package dev.synod.rehearsal.migration;

import dev.synod.design.architecture.Formatting;
import dev.synod.design.rehearsal.RehearsalResult.Verdict;
import dev.synod.rehearsal.probe.ClientRuns;
import dev.synod.rehearsal.probe.Writes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of rehearsing a migration plan.
 *
 * @param steps those that ran; a step that fails is the last, unless it only checks
 * @param completed whether the plan ran to its end
 * @param pauseSeconds the longest time in which no write was acknowledged
 * @param lost the acknowledged writes that the new primary lacks; null if they were not counted
 * @param client null without a client command, or if the plan did not complete
 */
public record MigrationResult(
    List<StepResult> steps,
    boolean completed,
    double pauseSeconds,
    int acknowledged,
    @Nullable Integer lost,
    @Nullable ClientRuns client,
    List<String> caveats) {

  public MigrationResult {
    steps = List.copyOf(steps);
    caveats = List.copyOf(caveats);
  }

  /**
   * One step of the plan.
   *
   * @param problem the output of the command or check that failed; null if the step succeeded
   */
  public record StepResult(String title, @Nullable String problem) {}

  public Verdict verdict() {
    if (hasProblem() || (lost != null && lost > 0) || (client != null && !client.recovered())) {
      return Verdict.VIOLATED;
    }
    return lost == null ? Verdict.UNKNOWN : Verdict.HOLDS;
  }

  private boolean hasProblem() {
    return steps.stream().anyMatch(step -> step.problem() != null);
  }

  /** The result in one sentence. */
  public String sentence() {
    if (!completed) {
      return "Your migration failed at \"%s\".".formatted(steps.getLast().title());
    }
    return "Your migration paused writes for up to %s s and %s%s%s."
        .formatted(
            Formatting.plain(pauseSeconds),
            Writes.describeLoss(lost),
            hasProblem() ? ", but its checks found problems" : "",
            client == null || client.recovered() ? "" : "; your client did not recover");
  }
}
