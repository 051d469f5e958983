package dev.synod.cli.rehearse;

import dev.synod.cli.terminal.Terminal;
import dev.synod.cli.terminal.TextTable;
import dev.synod.design.rehearsal.RehearsalResult;
import dev.synod.design.rehearsal.RehearsalResult.DataClass;
import dev.synod.design.rehearsal.RehearsalResult.Failure;
import dev.synod.design.rehearsal.RehearsalResult.Finding;
import dev.synod.design.rehearsal.RehearsalResult.Instruction;
import dev.synod.design.rehearsal.RehearsalResult.Pause;
import dev.synod.design.rehearsal.RehearsalResult.Verdict;
import dev.synod.pages.design.RehearsalParts;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The result of a rehearsal in the terminal. */
record RehearsalText(RehearsalResult result, Terminal terminal) {

  void print() {
    terminal.line("");
    for (Instruction instruction : result.instructions()) {
      print(
          instruction.verdict(),
          "%s %s".formatted(instruction.section(), instruction.engine()).strip(),
          instruction.explanation());
    }
    if (!result.failures().isEmpty()) {
      TextTable table = new TextTable("failure", "class", " paused", " predicted", " allowed", "");
      for (Failure failure : result.failures()) {
        for (Pause pause : failure.pauses()) {
          table.row(
              failure.name(),
              pause.dataClass(),
              pause.seconds() == null ? "for good" : RehearsalParts.seconds(pause.seconds()),
              RehearsalParts.seconds(pause.predictedSeconds()),
              RehearsalParts.seconds(pause.allowedSeconds()),
              word(pause.verdict()));
        }
      }
      terminal.line("");
      table.print(terminal, "");
    }
    for (DataClass each : result.classes()) {
      terminal.line("");
      terminal.line("%s, %,d calls".formatted(each.id(), each.calls()));
      for (Finding finding : each.findings()) {
        print(finding.verdict(), finding.guarantee(), finding.explanation());
      }
    }
  }

  private void print(Verdict verdict, String what, @Nullable String explanation) {
    terminal.paragraph("  %-8s  ".formatted(word(verdict)), what);
    if (explanation != null) {
      explanation.lines().forEach(line -> terminal.paragraph("            ", line));
    }
  }

  private static String word(Verdict verdict) {
    return verdict.name().toLowerCase(Locale.ROOT);
  }
}
