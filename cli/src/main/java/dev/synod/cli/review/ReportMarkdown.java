package dev.synod.cli.review;

import static dev.synod.cli.findings.Comment.item;

import dev.synod.cli.findings.Comment;
import dev.synod.deployment.text.Escape;
import dev.synod.engines.store.DataStore;
import dev.synod.review.findings.Finding;
import dev.synod.review.findings.Finding.Level;
import dev.synod.review.findings.Gap;
import dev.synod.review.findings.Groups;
import dev.synod.review.findings.Overview;
import dev.synod.review.findings.Report;
import dev.synod.review.findings.Wording;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes a review as a comment for a pull request, with the most urgent part first. */
final class ReportMarkdown {

  /** Keeps one large group from displacing everything else. */
  private static final int MOST_MEMBERS = 100;

  private ReportMarkdown() {}

  static String of(Report report) {
    Comment page = new Comment("Synod review", report.summary());
    findings(page, report, level -> true);
    return completed(page, report);
  }

  /** Without details, all that does not fail the review is folded below the table. */
  static String withOverview(Report report, boolean details) {
    Comment page = new Comment("Synod review", report.summary());
    page.section("Data loss", overview(report, details), line -> line + "\n");
    gaps(page, "Unreadable files", report, Gap::isUnreadableFile);
    gaps(page, "Remote sources", report, Gap::isRemote);
    findings(page, report, Level::isError);
    if (!details) {
      page.fold("Details");
    }
    findings(page, report, level -> !level.isError());
    return completed(page, report);
  }

  private static List<String> overview(Report report, boolean details) {
    List<Overview.Row> rows = Overview.rows(report, details);
    List<String> lines = new ArrayList<>();
    if (!rows.isEmpty()) {
      boolean remarks = rows.stream().anyMatch(row -> !row.remark().isEmpty());
      List<String> headings = new ArrayList<>(List.of("Data store", "Environment", "Engine"));
      headings.addAll(Overview.EVENTS);
      headings.addAll(remarks ? List.of("Remark") : List.of());
      lines.add(
          "| " + String.join(" | ", headings) + " |\n" + "|---".repeat(headings.size()) + "|");
      rows.forEach(row -> lines.add(row(row, remarks)));
      lines.add("\n" + Comment.plain(Overview.legend(report, rows)));
    }
    Overview.assumptions(report).forEach(line -> lines.add("\n" + Comment.plain(line)));
    Overview.development(report).ifPresent(line -> lines.add("\n" + Comment.plain(line)));
    return lines;
  }

  private static String row(Overview.Row row, boolean remarks) {
    List<String> cells = new ArrayList<>(List.of(row.environments(), row.engine()));
    cells.addAll(
        row.losses().isEmpty() ? Collections.nCopies(Overview.EVENTS.size(), "") : row.losses());
    cells.addAll(remarks ? List.of(row.remark()) : List.of());
    return cells.stream()
        .map(Comment::cell)
        .collect(Collectors.joining(" | ", "| " + Escape.code(row.store()) + " | ", " |"));
  }

  private static void findings(Comment page, Report report, Predicate<Level> included) {
    Stream.of(Level.values())
        .filter(included)
        .forEach(level ->
            page.section(
                level.heading(), Groups.ofFindings(report.open(level)), ReportMarkdown::findings));
  }

  private static void gaps(Comment page, String heading, Report report, Predicate<Gap> included) {
    page.section(
        heading,
        report.gaps().stream().filter(included).toList(),
        each -> item(each.location().toString(), each.reason()));
  }

  private static String completed(Comment page, Report report) {
    gaps(page, "Skipped", report, gap -> gap.rule().isEmpty() && !gap.isRemote());
    page.section(
        "Requirements",
        report.checks(),
        each ->
            item(
                each.dataClass(),
                Wording.objective(each.objective()) + ": " + Wording.key(each.answer())));
    page.section("Data stores", Groups.ofStores(report.stores()), ReportMarkdown::stores);
    page.section("Accepted", report.acceptances(), each -> item(each.getKey(), each.getValue()));
    page.section("Notes", report.notes(), note -> "- " + Comment.plain(note) + "\n");
    return page.text();
  }

  private static String members(List<String> all) {
    String shown = all.stream().limit(MOST_MEMBERS).collect(Collectors.joining(", "));
    return all.size() <= MOST_MEMBERS
        ? shown
        : shown + " and " + (all.size() - MOST_MEMBERS) + " more, which the other formats list";
  }

  private static String findings(List<Finding> group) {
    Finding finding = group.getFirst();
    String ids = members(group.stream().map(each -> Escape.span(each.id())).toList());
    StringBuilder item =
        new StringBuilder("- " + ids + ": " + Comment.plain(finding.message()) + "\n");
    if (!finding.evidence().isEmpty()) {
      item.append(
          finding.evidence().stream()
              .map(each ->
                  Comment.plain(each.text())
                      + (each.source().isEmpty() ? "" : " ([source](" + each.source() + "))"))
              .collect(Collectors.joining("; ", "  - Why: ", "\n")));
    }
    for (Finding.Fix fix : finding.fixes()) {
      item.append("  - **Fix** at ")
          .append(places(group, fix))
          .append(": ")
          .append(Comment.plain(fix.instruction()))
          .append('\n');
    }
    return finding.remaining().isEmpty()
        ? item.toString()
        : item + "  - " + Comment.plain(finding.remaining()) + "\n";
  }

  /** The IDs of a group already show the addresses of its resources. */
  private static String places(List<Finding> group, Finding.Fix fix) {
    if (group.size() == 1 || !fix.location().equals(group.getFirst().location())) {
      return Escape.span(fix.location().toString());
    }
    return members(
        group.stream()
            .map(each ->
                each.location().address().equals(each.subject())
                        && !each.location().file().isEmpty()
                    ? "each resource in " + Escape.span(each.location().file())
                    : Escape.span(each.location().toString()))
            .distinct()
            .toList());
  }

  private static String name(Report.Store reviewed) {
    List<String> replicas = reviewed.topology().readReplicas();
    return Escape.span(reviewed.topology().id())
        + (replicas.isEmpty()
            ? ""
            : " (read replicas: " + Comment.plain(String.join("; ", replicas)) + ")");
  }

  private static String stores(List<Report.Store> group) {
    Report.Store reviewed = group.getFirst();
    DataStore store = reviewed.topology();
    return members(group.stream().map(ReportMarkdown::name).toList())
        + ": "
        + Comment.plain(store.engine() + " on " + store.platform())
        + "\n\n| Event | Data loss | Downtime |\n|---|---|---|\n"
        + reviewed.impacts().stream()
            .map(impact ->
                "| %s | %s | %s |\n"
                    .formatted(
                        Wording.failure(impact.failure()),
                        Wording.loss(store, impact),
                        Wording.downtime(impact)))
            .collect(Collectors.joining())
        + "\n";
  }
}
