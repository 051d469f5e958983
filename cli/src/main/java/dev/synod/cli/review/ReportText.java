package dev.synod.cli.review;

import dev.synod.cli.terminal.Terminal;
import dev.synod.design.architecture.Formatting;
import dev.synod.engines.store.DataStore;
import dev.synod.engines.store.Location;
import dev.synod.report.html.Table;
import dev.synod.review.findings.Finding;
import dev.synod.review.findings.Finding.Level;
import dev.synod.review.findings.Gap;
import dev.synod.review.findings.Groups;
import dev.synod.review.findings.Overview;
import dev.synod.review.findings.Report;
import dev.synod.review.findings.Wording;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Prints a review for the terminal. Sources are numbered, and listed once at the end. */
final class ReportText {

  /** A short report shows as many groups of findings as take about this many lines. */
  private static final int SHORT_LINES = 24;

  /** Each further line of the table takes one from the findings, down to the fewest. */
  private static final int SHORT_TABLE_LINES = 4;

  private static final int FEWEST_LINES = 8;

  private static final int MOST_LISTED = 3;

  private final Terminal terminal;
  private final boolean details;
  private final List<String> sources = new ArrayList<>();
  private int tableLines;

  ReportText(Terminal terminal, boolean details) {
    this.terminal = terminal;
    this.details = details;
  }

  /** If risks fail the review, a long table takes no lines from them. */
  void printOverview(Report report, boolean failsOnRisk) {
    List<Overview.Row> rows = Overview.rows(report, details);
    OverviewText table = new OverviewText(terminal, rows);
    tableLines = failsOnRisk ? 0 : table.lines();
    table.print(Overview.legend(report, rows), Overview.assumptions(report));
  }

  void print(Report report) {
    if (details) {
      Groups.ofStores(report.stores()).forEach(this::printStores);
    }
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
    printGaps("Unreadable files", report.gaps().stream().filter(Gap::isUnreadableFile).toList());
    printGaps("Remote sources", report.gaps().stream().filter(Gap::isRemote).toList());
    int omitted = printFindings(report);
    terminal.section(
        "Accepted",
        details ? report.acceptances() : List.of(),
        each -> terminal.paragraph("  ", each.getKey() + ": " + each.getValue()));
    printGaps(
        "Skipped",
        report.gaps().stream().filter(gap -> gap.rule().isEmpty() && !gap.isRemote()).toList());
    terminal.section(
        "Sources", sources, source -> terminal.line(" " + citation(source) + " " + source));
    Overview.development(report).ifPresent(line -> terminal.paragraph("", line));
    report.notes().forEach(note -> terminal.paragraph("", note));
    if (!details && !(report.findings().isEmpty() && report.stores().isEmpty())) {
      terminal.paragraph(
          "",
          "Add --details for "
              + (omitted == 0 ? "" : Formatting.count(omitted, "more finding") + ", ")
              + "the downtime, the reasons and their sources.");
    }
    terminal.headline(report.summary());
  }

  private void printGaps(String heading, List<Gap> gaps) {
    List<String> lines = gaps.stream().map(gap -> gap.location() + ": " + gap.reason()).toList();
    terminal.section(heading, listed(lines), line -> terminal.paragraph("  - ", line));
  }

  private List<String> listed(List<String> all) {
    return details || all.size() <= MOST_LISTED + 1
        ? all
        : Stream.concat(
                all.stream().limit(MOST_LISTED),
                Stream.of("and " + (all.size() - MOST_LISTED) + " more, which --details lists"))
            .toList();
  }

  /** Returns the number of findings that were left out. One that fails the review never is. */
  private int printFindings(Report report) {
    int room = Math.max(FEWEST_LINES, SHORT_LINES - Math.max(0, tableLines - SHORT_TABLE_LINES));
    int omitted = 0;
    for (Level level : Level.values()) {
      List<List<Finding>> shown = new ArrayList<>();
      for (List<Finding> group : Groups.ofFindings(report.open(level))) {
        if (details || level.isError() || level == Level.UNVERIFIED || room > 0) {
          shown.add(group);
          room -= lines(group);
        } else {
          omitted += group.size();
        }
      }
      terminal.section(level.heading(), shown, this::printGroup);
    }
    return omitted;
  }

  private int lines(List<Finding> group) {
    Finding finding = group.getFirst();
    return Math.min(MOST_LISTED + 1, group.size())
        + Stream.concat(Stream.of(finding.message(), finding.remaining()), fixes(finding).stream())
            .mapToInt(text -> Math.ceilDiv(text.length(), terminal.columns()))
            .sum();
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

  private void printGroup(List<Finding> group) {
    listed(group.stream().map(each -> each.id() + where(each.location(), each.subject())).toList())
        .forEach(line -> terminal.line("  " + line));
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
    // Without its reason, an unknown result does not say what to do.
    if (!reasons.isEmpty()
        && (details || finding.fixes().isEmpty() || finding.level() == Level.UNKNOWN)) {
      terminal.paragraph("    Why: ", String.join("; ", reasons) + ".");
    }
    terminal.paragraphs("    Fix: ", fixes(finding));
    if (!finding.remaining().isEmpty()) {
      terminal.paragraph(
          finding.fixes().isEmpty() ? "    Fix: " : "         ", finding.remaining());
    }
  }

  /** Joins the edits at one place. */
  private static List<String> fixes(Finding finding) {
    Map<Location, List<String>> edits = new LinkedHashMap<>();
    finding
        .fixes()
        .forEach(fix ->
            edits.computeIfAbsent(fix.location(), at -> new ArrayList<>()).add(fix.instruction()));
    return edits.entrySet().stream()
        .map(each ->
            String.join(" ", each.getValue())
                + (each.getKey().equals(finding.location()) ? "" : " (" + each.getKey() + ")"))
        .toList();
  }

  /** Leaves out an address that the line already shows as the subject. */
  private static String where(Location at, String subject) {
    String text =
        (at.address().equals(subject) ? new Location(at.file(), at.line(), "") : at).toString();
    return text.isEmpty() ? "" : " (" + text + ")";
  }

  private String citation(String source) {
    if (source.isEmpty() || !details) {
      return "";
    }
    if (!sources.contains(source)) {
      sources.add(source);
    }
    return " [" + (sources.indexOf(source) + 1) + "]";
  }
}
