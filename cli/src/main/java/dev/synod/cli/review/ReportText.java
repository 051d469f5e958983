package dev.synod.cli.review;

import dev.synod.cli.terminal.Terminal;
import dev.synod.deployment.topology.DataStore;
import dev.synod.deployment.topology.Location;
import dev.synod.report.html.Table;
import dev.synod.review.findings.Finding;
import dev.synod.review.findings.Finding.Level;
import dev.synod.review.findings.Report;
import dev.synod.review.findings.Wording;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Prints a review for the terminal. Sources are numbered, and listed once at the end. */
final class ReportText {

  private final Terminal terminal;
  private final List<String> sources = new ArrayList<>();

  ReportText(Terminal terminal) {
    this.terminal = terminal;
  }

  void print(Report report) {
    report.stores().forEach(this::print);
    if (!report.checks().isEmpty()) {
      terminal.heading("Requirements");
      terminal.table(
          "  ",
          Table.onlyPrinted(report.checks())
              .words("Data class", Report.Check::dataClass)
              .words("Requires", check -> Wording.objective(check.objective()))
              .words("Result", check -> Wording.key(check.answer()))
              .words("Data store", check -> String.join(", ", check.stores())));
      terminal.line("");
    }
    for (Level level : Level.values()) {
      section(level.heading(), report.open(level), this::print);
    }
    section(
        "Accepted",
        report.accepted(),
        each -> terminal.paragraph("  ", each.id() + ": " + each.acceptance()));
    section(
        "Skipped",
        report.skipped(),
        each -> terminal.paragraph("  - ", each.location() + ": " + each.reason()));
    section("Sources", sources, source -> terminal.line(" " + citation(source) + " " + source));
    report.notes().forEach(note -> terminal.paragraph("", note));
    terminal.headline(report.summary());
  }

  private void print(Report.Store reviewed) {
    DataStore store = reviewed.topology();
    terminal.heading(
        store.id()
            + ": "
            + store.engine()
            + " on "
            + store.platform()
            + where(store.location(), store.id()));
    terminal.table(
        "  ",
        Table.onlyPrinted(reviewed.impacts())
            .phrases("Event", impact -> Wording.failure(impact.failure()))
            .words("Data loss", impact -> Wording.loss(store, impact))
            .words("Downtime", Wording::downtime));
    terminal.line("");
  }

  private void print(Finding finding) {
    terminal.line("  " + finding.id() + where(finding.location(), finding.subject()));
    StringBuilder message = new StringBuilder(finding.message());
    List<String> reasons = new ArrayList<>();
    for (Finding.Evidence evidence : finding.evidence()) {
      if (evidence.text().isEmpty()) {
        message.append(citation(evidence.source()));
      } else {
        reasons.add(evidence.text() + citation(evidence.source()));
      }
    }
    terminal.paragraph("    ", message.toString());
    if (!reasons.isEmpty()) {
      terminal.paragraph("    Why: ", String.join("; ", reasons) + ".");
    }
    terminal.paragraphs(
        "    Fix: ",
        finding.fixes().stream()
            .map(fix ->
                fix.instruction()
                    + (fix.location().equals(finding.location())
                        ? ""
                        : " (" + fix.location() + ")"))
            .toList());
    if (!finding.remaining().isEmpty()) {
      terminal.paragraph("         ", finding.remaining());
    }
  }

  /** Leaves out an address that the line already shows as the subject. */
  private static String where(Location at, String subject) {
    String text =
        (at.address().equals(subject) ? new Location(at.file(), at.line(), "") : at).toString();
    return text.isEmpty() ? "" : " (" + text + ")";
  }

  private String citation(String source) {
    if (source.isEmpty()) {
      return "";
    }
    if (!sources.contains(source)) {
      sources.add(source);
    }
    return " [" + (sources.indexOf(source) + 1) + "]";
  }

  private <T> void section(String heading, List<T> items, Consumer<T> printer) {
    if (!items.isEmpty()) {
      terminal.heading(heading);
      items.forEach(printer);
      terminal.line("");
    }
  }
}
