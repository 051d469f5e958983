package dev.synod.findings;

import static dev.synod.findings.FindingJson.array;
import static dev.synod.findings.FindingJson.object;

import dev.synod.engines.store.Location;
import dev.synod.findings.Finding.Fix;
import dev.synod.findings.Finding.Level;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes findings in SARIF 2.1.0, which code scanning services show in a pull request.
 *
 * @param files the directory to which the files of the locations are relative
 * @param root the directory to which the URIs are relative
 */
public record Sarif(String tool, String version, Path files, Path root) {

  /** A message about the run itself. */
  public record Notification(Level level, String text, @Nullable Location location) {}

  /** Returns a log with one run. */
  public ObjectNode log(
      List<Finding> findings, List<Notification> notifications, boolean completed) {
    return log(findings, notifications, completed, Set.of());
  }

  /** Returns a log in which the findings with some IDs were accepted in the source itself. */
  public ObjectNode log(
      List<Finding> findings,
      List<Notification> notifications,
      boolean completed,
      Set<String> acceptedInSource) {
    Map<String, Rule> rules = new LinkedHashMap<>();
    findings.forEach(each -> rules.putIfAbsent(each.rule().id(), each.rule()));
    ObjectNode log =
        object()
            .put("$schema", "https://json.schemastore.org/sarif-2.1.0.json")
            .put("version", "2.1.0");
    ObjectNode run = log.putArray("runs").addObject();
    run.putObject("tool")
        .putObject("driver")
        .put("name", tool)
        .put("version", version)
        .set("rules", array(List.copyOf(rules.values()), Sarif::rule));
    run.putArray("invocations")
        .addObject()
        .put("executionSuccessful", completed)
        .set("toolExecutionNotifications", array(notifications, this::notification));
    run.set("results", array(findings, (each, node) -> result(each, acceptedInSource, node)));
    return log;
  }

  /** GitHub requires all three texts. */
  private static void rule(Rule rule, ObjectNode node) {
    node.put("id", rule.id());
    node.putObject("shortDescription").put("text", rule.title());
    node.putObject("fullDescription").put("text", rule.description());
    String accept = " To accept the result, add its ID with a reason to " + Acceptances.FILE + ".";
    node.putObject("help").put("text", rule.advice() + accept);
  }

  private void notification(Notification notification, ObjectNode node) {
    message(node.put("level", level(notification.level())), notification.text());
    if (notification.location() != null) {
      locate(notification.location(), node.putArray("locations").addObject());
    }
  }

  private void result(Finding result, Set<String> acceptedInSource, ObjectNode node) {
    node.put("ruleId", result.rule().id()).put("level", level(result.level()));
    message(node, text(result));
    Location at = result.fixes().stream().map(Fix::location).findFirst().orElse(result.location());
    locate(at, node.putArray("locations").addObject());
    if (!result.path().isEmpty()) {
      ObjectNode flow = node.putArray("codeFlows").addObject().putArray("threadFlows").addObject();
      flow.set("locations", array(result.path(), this::step));
    }
    // GitHub reads only the second key. A hash of the line would merge findings that share one.
    node.putObject("partialFingerprints")
        .put("synodFinding/v1", result.id())
        .put(
            "primaryLocationLineHash",
            UUID.nameUUIDFromBytes(result.id().getBytes(StandardCharsets.UTF_8)).toString());
    if (result.acceptance() != null) {
      node.putArray("suppressions")
          .addObject()
          .put("kind", acceptedInSource.contains(result.id()) ? "inSource" : "external")
          .put("status", "accepted")
          .put("justification", result.acceptance());
    }
  }

  private static String level(Level level) {
    return switch (level) {
      case FAILING, FAILING_SOON, VIOLATION -> "error";
      case UNVERIFIED, RISK -> "warning";
      case UNKNOWN -> "note";
    };
  }

  private static String text(Finding finding) {
    List<String> lines = new ArrayList<>(List.of(finding.id() + ": " + finding.message()));
    for (Finding.Evidence each : finding.evidence()) {
      String text = each.text().isEmpty() ? each.source() : each.text() + " " + each.source();
      lines.add((each.label().isEmpty() ? "" : each.label() + ": ") + text.stripTrailing());
    }
    finding
        .fixes()
        .forEach(fix -> lines.add("Fix at " + fix.location() + ": " + fix.instruction()));
    lines.add(finding.remaining());
    return String.join("\n", lines).strip();
  }

  /**
   * In a SARIF message, brackets start a link, a backslash escapes them, and braces start a
   * placeholder.
   */
  private static void message(ObjectNode node, String text) {
    node.putObject("message")
        .put(
            "text",
            text.replaceAll("(\\\\*+)([\\[\\]])", "$1$1\\\\$2")
                .replace("{", "{{")
                .replace("}", "}}"));
  }

  /** GitHub needs a file for every result, and rejects a URI with another scheme than its own. */
  private String uri(Location at) {
    if (at.file().isEmpty()) {
      return URLEncoder.encode(at.address(), StandardCharsets.UTF_8).replace("+", "%20");
    }
    URI uri = resolved(root).relativize(resolved(files.resolve(at.file())));
    // In a relative reference, the text before a colon would be read as a scheme.
    return uri.isAbsolute() ? uri.toASCIIString() : uri.toASCIIString().replace(":", "%3A");
  }

  /** GitHub cannot show a result in a symbolic link. */
  private static URI resolved(Path path) {
    try {
      return path.toRealPath().toUri();
    } catch (IOException missing) {
      // A fix can name a file that has yet to be created.
      return path.toUri();
    }
  }

  private void step(Finding.Step step, ObjectNode node) {
    ObjectNode location = node.putObject("location");
    locate(step.location(), location);
    message(location, step.name());
  }

  private void locate(Location at, ObjectNode location) {
    ObjectNode physical = location.putObject("physicalLocation");
    physical.putObject("artifactLocation").put("uri", uri(at));
    int line = Math.max(1, at.line());
    physical.putObject("region").put("startLine", line).put("startColumn", 1).put("endLine", line);
    if (!at.address().isEmpty()) {
      location
          .putArray("logicalLocations")
          .addObject()
          .put("fullyQualifiedName", at.address())
          .put("kind", "resource");
    }
  }
}
