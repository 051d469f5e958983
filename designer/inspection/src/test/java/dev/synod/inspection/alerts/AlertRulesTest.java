package dev.synod.inspection.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.fixtures.Program;
import dev.synod.inspection.server.Finding;
import dev.synod.inspection.server.Finding.Danger;
import dev.synod.inspection.server.Urgency;
import dev.synod.testing.Essential;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

@Essential
class AlertRulesTest {

  private static final Pattern DECLARATION =
      Pattern.compile("(?:Check<>|ofRows?|ofAllTables)\\(\\s*\"([a-z-]+)\",\\s*\"([^\"]+)\"");
  private static final Pattern SERIES = Pattern.compile("(?m)^(\\w+)(?:\\{(.*)})? (\\S+) (\\S+)$");

  /** Reads the checks from their sources, so that the test needs none of the six servers. */
  private static List<Finding> checks(String directory) throws IOException {
    List<Finding> checks = new ArrayList<>();
    try (Stream<Path> files =
        Files.list(Path.of("src/main/java/dev/synod/inspection", directory))) {
      for (Path file : files.sorted().toList()) {
        DECLARATION
            .matcher(Files.readString(file))
            .results()
            .forEach(each ->
                checks.add(
                    new Finding(
                        each.group(1),
                        each.group(2),
                        Danger.LIMIT,
                        Finding.Outcome.NONE,
                        "",
                        "",
                        "",
                        Finding.Detail.NONE,
                        Urgency.RISK)));
      }
    }
    return checks;
  }

  private static AlertRules rules() throws IOException {
    return AlertRules.of(
        Map.of(
            "PostgreSQL",
            checks("postgres"),
            "MySQL",
            checks("mysql"),
            "MariaDB",
            checks("mysql"),
            "Redis",
            checks("redis"),
            "etcd",
            checks("etcd"),
            "MongoDB",
            checks("mongodb"),
            "Cassandra",
            checks("cassandra")));
  }

  @Test
  void checksWithoutAMetricAreNamed() throws IOException {
    AlertRules rules = rules();

    assertThat(rules.withoutRule().get("postgresql"))
        .contains("sequences")
        .doesNotContain("wraparound");
    assertThat(rules.withoutRule().get("cassandra")).hasSameSizeAs(checks("cassandra"));
    assertThat(rules.text()).contains("# No metric for sequences: Sequence exhaustion");
  }

  @Test
  @RequiresTool("promtool")
  void everyRuleAlertsOnAFailingServerAndNotOnAHealthyOne(@TempDir Path directory)
      throws IOException {
    String text = rules().text();
    List<?> tests =
        Stream.of(Files.readString(Path.of("src/test/resources/alert-cases.txt")).split("\n\n"))
            .skip(1)
            .map(AlertRulesTest::unitTest)
            .toList();
    Files.writeString(directory.resolve("rules.yml"), text);
    JsonMapper.shared()
        .writeValue(
            directory.resolve("test.yml"),
            Map.of("rule_files", List.of("rules.yml"), "tests", tests));

    assertThat(text.lines().filter(line -> line.contains("- alert:"))).hasSameSizeAs(tests);
    Program.runScript(directory, "promtool check rules rules.yml; promtool test rules test.yml");
  }

  private static Map<String, ?> unitTest(String block) {
    List<?> input =
        SERIES
            .matcher(block)
            .results()
            .flatMap(line ->
                Stream.of(
                    series(
                        line.group(1),
                        "instance=\"healthy\"," + Objects.toString(line.group(2), ""),
                        line.group(3)),
                    series(
                        line.group(1),
                        "instance=\"failing\"," + Objects.toString(line.group(2), ""),
                        line.group(4))))
            .toList();
    String query =
        "count by (instance) (ALERTS{alertname=\"%s\"})"
            .formatted(block.lines().findFirst().orElseThrow());
    return Map.of(
        "interval",
        "1m",
        "input_series",
        input,
        "promql_expr_test",
        List.of(
            Map.of(
                "expr",
                query,
                "eval_time",
                "2m",
                "exp_samples",
                List.of(Map.of("labels", "{instance=\"failing\"}", "value", 1)))));
  }

  private static Map<String, String> series(String name, String labels, String value) {
    return Map.of(
        "series",
        name + "{" + labels + "}",
        "values",
        value.contains("+") ? value + "x2" : String.join(" ", value, value, value));
  }
}
