package dev.synod.cli.review;

import static dev.synod.cli.findings.Comment.item;

import dev.synod.cli.findings.Comment;
import dev.synod.deployment.text.Escape;
import dev.synod.engines.store.DataStore;
import dev.synod.review.findings.Finding;
import dev.synod.review.findings.Finding.Level;
import dev.synod.review.findings.Groups;
import dev.synod.review.findings.Report;
import dev.synod.review.findings.Wording;
import java.util.List;
import java.util.stream.Collectors;

/** Writes a review as a comment for a pull request, with the most urgent part first. */
final class ReportMarkdown {

  /** Keeps one large group from displacing everything else. */
  private static final int MOST_MEMBERS = 100;

  private ReportMarkdown() {}

  static String of(Report report) {
    Comment page = new Comment("Synod review", report.summary());
    for (Level level : Level.values()) {
      page.section(
          level.heading(), Groups.ofFindings(report.open(level)), ReportMarkdown::findings);
    }
    page.section(
        "Skipped", report.skipped(), each -> item(each.location().toString(), each.reason()));
    page.section(
        "Requirements",
        report.checks(),
        each ->
            item(
                each.dataClass(),
                Wording.objective(each.objective()) + ": " + Wording.key(each.answer())));
    page.section("Data stores", Groups.ofStores(report.stores()), ReportMarkdown::stores);
    page.section(
        "Accepted", report.accepted(), each -> item(each.id(), String.valueOf(each.acceptance())));
    page.section("Notes", report.notes(), note -> "- " + Escape.markdown(note) + "\n");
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
    String ids = members(group.stream().map(each -> Escape.code(each.id())).toList());
    StringBuilder item =
        new StringBuilder("- " + ids + ": " + Escape.markdown(finding.message()) + "\n");
    if (!finding.evidence().isEmpty()) {
      item.append(
          finding.evidence().stream()
              .map(each ->
                  Escape.markdown(each.text())
                      + (each.source().isEmpty() ? "" : " ([source](" + each.source() + "))"))
              .collect(Collectors.joining("; ", "  - Why: ", "\n")));
    }
    for (Finding.Fix fix : finding.fixes()) {
      item.append("  - **Fix** at ")
          .append(places(group, fix))
          .append(": ")
          .append(Escape.markdown(fix.instruction()))
          .append('\n');
    }
    return finding.remaining().isEmpty()
        ? item.toString()
        : item + "  - " + finding.remaining() + "\n";
  }

  /** The IDs of a group already show the addresses of its resources. */
  private static String places(List<Finding> group, Finding.Fix fix) {
    if (group.size() == 1 || !fix.location().equals(group.getFirst().location())) {
      return Escape.code(fix.location().toString());
    }
    return members(
        group.stream()
            .map(each ->
                each.location().address().equals(each.subject())
                        && !each.location().file().isEmpty()
                    ? "each resource in " + Escape.code(each.location().file())
                    : Escape.code(each.location().toString()))
            .distinct()
            .toList());
  }

  private static String name(Report.Store reviewed) {
    List<String> replicas = reviewed.topology().readReplicas();
    return Escape.code(reviewed.topology().id())
        + (replicas.isEmpty()
            ? ""
            : " (read replicas: " + Escape.markdown(String.join("; ", replicas)) + ")");
  }

  private static String stores(List<Report.Store> group) {
    Report.Store reviewed = group.getFirst();
    DataStore store = reviewed.topology();
    return members(group.stream().map(ReportMarkdown::name).toList())
        + ": "
        + Escape.markdown(store.engine() + " on " + store.platform())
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
