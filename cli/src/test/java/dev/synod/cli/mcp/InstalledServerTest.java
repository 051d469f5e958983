package dev.synod.cli.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.Main;
import dev.synod.testing.Essential;
import dev.synod.testing.RequiresTool;
import io.modelcontextprotocol.client.McpClient;
import io.modelcontextprotocol.client.McpSyncClient;
import io.modelcontextprotocol.client.transport.ServerParameters;
import io.modelcontextprotocol.client.transport.StdioClientTransport;
import io.modelcontextprotocol.json.McpJsonDefaults;
import io.modelcontextprotocol.spec.McpSchema.Tool;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What a client finds after an installation, by the command or as a plugin. */
@RequiresTool("sh")
@Essential
class InstalledServerTest {

  @TempDir private Path folder;

  /** A script that names itself as the real ones do, and runs the classes of this test. */
  private void writeLauncher(Path file) throws Exception {
    Files.writeString(
        file,
        """
        #!/bin/sh
        . '%s'
        tell_name
        exec '%s/bin/java' -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp '%s' %s "$@"
        """
            .formatted(
                Path.of("../build/launcher/launch").toAbsolutePath(),
                System.getProperty("java.home"),
                System.getProperty("java.class.path"),
                Main.class.getName()));
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }

  @Test
  void theWrittenConfigurationStartsTheServer() throws Exception {
    writeLauncher(Files.createDirectory(folder.resolve("my tools")).resolve("synod"));
    Path project = Files.createDirectory(folder.resolve("project"));
    Process install =
        new ProcessBuilder("sh", "-c", "'../my tools/synod' mcp install --client claude")
            .directory(project.toFile())
            .redirectErrorStream(true)
            .start();
    String out = new String(install.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(install.waitFor()).as(out).isZero();

    JsonNode entry = json(project.resolve(".mcp.json")).at("/mcpServers/synod");
    ServerParameters server =
        ServerParameters.builder(entry.get("command").asString())
            .args(entry.get("args").valueStream().map(JsonNode::asString).toList())
            .build();
    try (McpSyncClient client =
        McpClient.sync(new StdioClientTransport(server, McpJsonDefaults.getMapper()))
            .requestTimeout(Duration.ofMinutes(2))
            .initializationTimeout(Duration.ofMinutes(2))
            .build()) {
      client.initialize();
      assertThat(client.listTools().tools()).extracting(Tool::name).contains("design", "guide");
    }
  }

  @Test
  void theMarketplaceLeadsToAPluginWhoseAgentHasTheToolsOfItsServer() throws Exception {
    JsonNode listed = json(Path.of("../.claude-plugin/marketplace.json")).at("/plugins/0");
    Path plugin = Path.of("..", listed.get("source").asString());
    String name = json(plugin.resolve(".claude-plugin/plugin.json")).get("name").asString();

    assertThat(listed.get("name").asString()).isEqualTo(name);
    assertThat(json(plugin.resolve(".mcp.json")).get("mcpServers").propertyNames())
        .singleElement()
        .satisfies(server ->
            assertThat(plugin.resolve("agents/distributed-systems.md"))
                .content()
                .contains("mcp__plugin_%s_%s__*".formatted(name, server)));
  }

  private static JsonNode json(Path file) throws Exception {
    return JsonMapper.shared().readTree(Files.readString(file));
  }
}
