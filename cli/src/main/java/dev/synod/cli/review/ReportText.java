package dev.synod.cli.review;

import dev.synod.cli.terminal.Terminal;
import dev.synod.engines.store.DataStore;
import dev.synod.engines.store.Location;
import dev.synod.report.html.Table;
import dev.synod.review.findings.Finding;
import dev.synod.review.findings.Finding.Level;
import dev.synod.review.findings.Groups;
import dev.synod.review.findings.Report;
import dev.synod.review.findings.Wording;
import java.util.ArrayList;
import java.util.List;

/** Prints a review for the terminal. Sources are numbered, and listed once at the end. */
final class ReportText {

  private final Terminal terminal;
  private final List<String> sources = new ArrayList<>();

  ReportText(Terminal terminal) {
    this.terminal = terminal;
  }

  void print(Report report) {
    Groups.ofStores(report.stores()).forEach(this::printStores);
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
      terminal.section(level.heading(), Groups.ofFindings(report.open(level)), this::printFindings);
    }
    terminal.section(
        "Accepted",
        report.accepted(),
        each -> terminal.paragraph("  ", each.id() + ": " + each.acceptance()));
    terminal.section(
        "Skipped",
        report.skipped(),
        each -> terminal.paragraph("  - ", each.location() + ": " + each.reason()));
    terminal.section(
        "Sources", sources, source -> terminal.line(" " + citation(source) + " " + source));
    report.notes().forEach(note -> terminal.paragraph("", note));
    terminal.headline(report.summary());
  }

  private void printStores(List<Report.Store> group) {
    Report.Store reviewed = group.getFirst();
    DataStore store = reviewed.topology();
    String kind = store.engine() + " on " + store.platform();
    terminal.heading(
        group.size() == 1
            ? store.id() + ": " + kind + where(store.location(), store.id())
            : group.size() + " data stores with the same results: " + kind);
    for (Report.Store member : group) {
      DataStore each = member.topology();
      if (group.size() > 1) {
        terminal.line("  " + each.id() + where(each.location(), each.id()));
      }
      String indent = group.size() > 1 ? "    " : "  ";
      each.readReplicas().forEach(replica -> terminal.line(indent + "Read replica: " + replica));
    }
    terminal.table(
        "  ",
        Table.onlyPrinted(reviewed.impacts())
            .phrases("Event", impact -> Wording.failure(impact.failure()))
            .words("Data loss", impact -> Wording.loss(store, impact))
            .words("Downtime", Wording::downtime));
    terminal.line("");
  }

  private void printFindings(List<Finding> group) {
    group.forEach(each -> terminal.line("  " + each.id() + where(each.location(), each.subject())));
    Finding finding = group.getFirst();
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
      terminal.paragraph(
          finding.fixes().isEmpty() ? "    Fix: " : "         ", finding.remaining());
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
}
