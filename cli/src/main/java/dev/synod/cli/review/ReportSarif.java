package dev.synod.cli.review;

import dev.synod.cli.terminal.Json;
import dev.synod.cli.terminal.Version;
import dev.synod.deployment.topology.Location;
import dev.synod.review.findings.Finding;
import dev.synod.review.findings.Report;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes a review in SARIF 2.1.0, which code scanning services show in a pull request. */
final class ReportSarif {

  private ReportSarif() {}

  static ObjectNode of(Report report) {
    ObjectNode log =
        Json.object()
            .put("$schema", "https://json.schemastore.org/sarif-2.1.0.json")
            .put("version", "2.1.0");
    ObjectNode run = log.putArray("runs").addObject();
    run.putObject("tool")
        .putObject("driver")
        .put("name", "Synod")
        .put("version", Version.TEXT)
        .set(
            "rules",
            Json.array(
                report.findings().stream().map(Finding::rule).distinct().toList(),
                (rule, node) -> node.put("id", rule)));
    ArrayNode notifications =
        Json.array(
            report.skipped(),
            (skipped, node) -> {
              message(node.put("level", "warning"), "Skipped: " + skipped.reason());
              locate(skipped.location(), node);
            });
    report.notes().forEach(note -> message(notifications.addObject().put("level", "note"), note));
    run.putArray("invocations")
        .addObject()
        .put("executionSuccessful", true)
        .set("toolExecutionNotifications", notifications);
    run.set("results", Json.array(report.findings(), ReportSarif::result));
    return log;
  }

  private static void result(Finding finding, ObjectNode node) {
    node.put("ruleId", finding.rule())
        .put(
            "level",
            finding.level().isError()
                ? "error"
                : finding.level() == Finding.Level.UNKNOWN ? "note" : "warning");
    List<String> lines = new ArrayList<>(List.of(finding.subject() + ": " + finding.message()));
    finding
        .evidence()
        .forEach(each -> lines.add("Why: " + (each.text() + " " + each.source()).strip()));
    finding
        .fixes()
        .forEach(fix -> lines.add("Fix at " + fix.location() + ": " + fix.instruction()));
    lines.add(finding.remaining());
    message(node, String.join("\n", lines).strip());
    locate(
        finding.fixes().isEmpty() ? finding.location() : finding.fixes().getFirst().location(),
        node);
    node.putObject("partialFingerprints").put("synodFinding/v1", finding.id());
    if (finding.acceptance() != null) {
      node.putArray("suppressions")
          .addObject()
          .put("kind", "external")
          .put("status", "accepted")
          .put("justification", finding.acceptance());
    }
  }

  /** In a SARIF message, brackets start a link and braces a placeholder. */
  private static void message(ObjectNode node, String text) {
    node.putObject("message")
        .put(
            "text",
            text.replace("[", "\\[").replace("]", "\\]").replace("{", "{{").replace("}", "}}"));
  }

  private static void locate(Location at, ObjectNode node) {
    ObjectNode location = node.putArray("locations").addObject();
    if (!at.file().isEmpty()) {
      ObjectNode physical = location.putObject("physicalLocation");
      physical
          .putObject("artifactLocation")
          .put("uri", Path.of("").toUri().relativize(Path.of(at.file()).toUri()).toASCIIString());
      physical.putObject("region").put("startLine", Math.max(1, at.line()));
    }
    if (!at.address().isEmpty()) {
      location
          .putArray("logicalLocations")
          .addObject()
          .put("fullyQualifiedName", at.address())
          .put("kind", "resource");
    }
  }
}
