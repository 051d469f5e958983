package dev.synod.cli.mcp.tools;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.database.Connections;
import dev.synod.cli.terminal.Json;
import dev.synod.testing.Large;
import io.modelcontextprotocol.spec.McpSchema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Checks that the reference lists the tools as a client sees them. */
@Large
class ToolsPageTest {

  private static final Path PAGE = Path.of("../docs/reference/mcp-tools.md");
  private static final String HEADING = "\n## Tools\n";

  @Test
  void theLastSectionIsMadeOfTheTools(@TempDir Path folder) throws IOException {
    String page = Files.readString(PAGE).split(HEADING, -1)[0] + HEADING;
    try (ToolClient client = new ToolClient(folder, Connections.NONE)) {
      page += client.tools().stream().map(ToolsPageTest::section).collect(joining());
    }
    if (Boolean.getBoolean("synod.write")) {
      Files.writeString(PAGE, page);
    }
    assertThat(Files.readString(PAGE))
        .as(PAGE + " is stale; run this test with -Dsynod.write=true")
        .isEqualTo(page);
  }

  private static String section(McpSchema.Tool tool) {
    StringBuilder text = new StringBuilder("\n### " + tool.name() + "\n\n");
    text.append(firstParagraph(tool.description()))
        .append(tool.annotations().readOnlyHint() ? " Read-only." : "")
        .append("\n\n| Argument | Type | Description |\n|---|---|---|\n");
    JsonNode input = Json.of(tool.inputSchema());
    input
        .path("properties")
        .forEachEntry((name, schema) -> {
          List<String> choices = strings(schema.findPath("enum"));
          text.append(
              "| `%s` | %s%s | %s%s |\n"
                  .formatted(
                      name,
                      schema.path("type").asString(),
                      strings(input.path("required")).contains(name) ? ", required" : "",
                      firstParagraph(schema.path("description").asString()),
                      choices.isEmpty() ? "" : " Values: " + code(choices) + "."));
        });
    if (tool.outputSchema() != null) {
      JsonNode keys = Json.of(tool.outputSchema()).path("properties");
      text.append("\nResult: " + code(keys.propertyNames()) + ".\n");
    }
    return text.toString();
  }

  private static List<String> strings(JsonNode list) {
    return list.valueStream().map(JsonNode::asString).toList();
  }

  private static String code(Iterable<String> names) {
    return "`" + String.join("`, `", names) + "`";
  }

  /** Later lines have an example or a list of topics, which other pages of the manual show. */
  private static String firstParagraph(String text) {
    return text.replaceFirst("(?s)( Example:)?\n.*", "").replaceAll("[|*]", "\\\\$0");
  }
}
