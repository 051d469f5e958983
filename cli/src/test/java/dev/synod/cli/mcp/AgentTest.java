package dev.synod.cli.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.advisor.Advisor;
import dev.synod.cli.terminal.CommandName;
import dev.synod.design.architecture.Design;
import dev.synod.design.architecture.Design.Handoff;
import dev.synod.design.requirements.RequirementsReader;
import io.modelcontextprotocol.server.McpServerFeatures.AsyncResourceSpecification;
import java.io.InputStream;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The agent's file says what the tools and the designs of today are. */
class AgentTest {

  private String agent = "";

  @BeforeEach
  void read() throws Exception {
    agent = Files.readString(Path.of("../assistants/agents/distributed-systems.md"));
  }

  @Test
  void agentNamesAllTools() throws Exception {
    try (InputStream file = Tool.class.getResourceAsStream("tools.json")) {
      for (JsonNode tool : JsonMapper.shared().readTree(file)) {
        assertThat(agent).contains("mcp__synod__" + tool.get("name").asString());
      }
    }
  }

  /** An agent has only the tools of its list. */
  @Test
  void agentMayUseWhatItIsToldToUse() throws Exception {
    assertThat(agent).contains("mcp__synod__guide").doesNotContain("synod://");
    for (AsyncResourceSpecification guide : new Guides(new CommandName("synod")).resources()) {
      assertThat(agent).contains("`" + guide.resource().name() + "`");
    }
  }

  @Test
  void agentKnowsEveryHandoff() throws Exception {
    Design design =
        Advisor.advise(
            RequirementsReader.read(Path.of("../examples/one-region/requirements.yaml")),
            "test",
            (what, done, of) -> {});

    assertThat(design.handoffs())
        .isNotEmpty()
        .allSatisfy(handoff -> assertThat(agent).contains("| `" + handoff.to() + "` |"));
    String example = agent.replaceFirst("(?s).*```yaml\n(.*)```.*", "$1");
    assertThat(example.lines().map(line -> line.replaceFirst("^[- ]*([a-z]+):.*", "$1")))
        .containsExactlyElementsOf(
            Arrays.stream(Handoff.class.getRecordComponents())
                .map(RecordComponent::getName)
                .toList());
  }
}
