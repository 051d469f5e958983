package dev.synod.cli.prove;

import dev.synod.cli.terminal.ExitStatus;
import dev.synod.cli.terminal.Interrupt;
import dev.synod.cli.terminal.Terminal;
import dev.synod.core.evidence.Counterexample;
import dev.synod.core.evidence.Evidence;
import dev.synod.report.html.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Simulates each built-in protocol and pattern in turn, and summarizes the results. */
record AllTargets(Terminal terminal, Interrupt interrupt) {

  /** The target that stands for all the others. */
  static final String NAME = "all";

  private record Row(String target, long seeds, int status, Optional<String> replay) {

    String verdict() {
      return switch (status) {
        case ExitStatus.DONE -> "holds";
        case ExitStatus.VIOLATED -> "VIOLATED";
        default -> seeds == 0 ? "unknown: not run" : "unknown";
      };
    }
  }

  /** Returns the worst exit status. A violation does not keep the other targets from running. */
  int prove(List<String> targets, Function<String, TargetResult> simulation) {
    List<Row> rows = new ArrayList<>();
    for (String target : targets) {
      rows.add(
          interrupt.requested()
              ? new Row(target, 0, ExitStatus.UNKNOWN, Optional.empty())
              : rowOf(target, simulation.apply(target)));
    }
    terminal.table(
        "",
        Table.onlyPrinted(rows)
            .identifiers("Target", Row::target)
            .numbers("Seeds", row -> "%,d".formatted(row.seeds()))
            .words("Verdict", Row::verdict));
    rows.forEach(row -> row.replay().ifPresent(replay -> terminal.line("replay: " + replay)));
    if (rows.stream().anyMatch(row -> row.status() == ExitStatus.VIOLATED)) {
      return ExitStatus.VIOLATED;
    }
    return rows.stream().mapToInt(Row::status).max().orElseThrow();
  }

  private Row rowOf(String target, TargetResult result) {
    terminal.line("");
    Evidence evidence = result.evidence();
    return new Row(
        target,
        evidence.seeds(),
        result.status(),
        Optional.ofNullable(evidence.counterexample()).map(Counterexample::replay));
  }
}
