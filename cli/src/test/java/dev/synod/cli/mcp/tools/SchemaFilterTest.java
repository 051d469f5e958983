package dev.synod.cli.mcp.tools;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.database.Connections;
import dev.synod.cli.mcp.tools.CommandRunner.Outcome;
import dev.synod.cli.terminal.Json;
import dev.synod.testing.Large;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

class SchemaFilterTest {

  private static final String SCHEMA =
      """
      {"properties": {"runs": {"items": {"properties": {"faults": {"items": {}, "maxItems": 2}}}}}}
      """;

  @Test
  void aShortenedListIsNamedWithItsLength() {
    assertThat(shortenedLists("{\"runs\": [{\"faults\": [1]}, {\"faults\": [1, 2, 3]}]}"))
        .containsExactly("/runs/1/faults has the first 2 of 3 items");
  }

  @Test
  void aCompleteResultHasNoNote() {
    assertThat(shortenedLists("{\"runs\": [{\"faults\": [1, 2]}], \"other\": [1]}")).isEmpty();
  }

  @Test
  @Large
  void theStructuredResultWarnsOfItsShortenedLists(@TempDir Path root) throws IOException {
    ObjectNode design = Json.object();
    List.of("system", "status", "design", "report").forEach(key -> design.put(key, ""));
    List.of("classes", "nextSteps")
        .forEach(design.putObject("summary").put("answer", "")::putArray);
    IntStream.range(0, 21).forEach(index -> design.withArray("findings").addObject());
    CommandRunner runner = (line, listener, cancelled) -> new Outcome(true, "", "", design);

    try (ToolClient client = new ToolClient(runner, root, Connections.NONE)) {
      JsonNode result = client.result("design", Map.of("requirements", "system: shop"));

      assertThat(result.path("warnings").toString()).contains("/findings has the first 20 of 21");
    }
  }

  private static List<String> shortenedLists(String json) {
    JsonNode result = JsonMapper.shared().readTree(json);
    Map<?, ?> schema = JsonMapper.shared().readValue(SCHEMA, Map.class);
    return SchemaFilter.shortenedLists(result, new SchemaFilter(text -> text).of(result, schema));
  }
}
