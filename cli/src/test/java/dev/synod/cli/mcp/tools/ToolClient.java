package dev.synod.cli.mcp.tools;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.InProcessRunner;
import dev.synod.cli.database.Connections;
import dev.synod.cli.mcp.ServerProcess;
import dev.synod.cli.mcp.Servers;
import dev.synod.cli.terminal.Json;
import dev.synod.mcp.transport.ProtocolServer.Listening;
import io.modelcontextprotocol.client.McpClient;
import io.modelcontextprotocol.client.McpSyncClient;
import io.modelcontextprotocol.client.transport.HttpClientStreamableHttpTransport;
import io.modelcontextprotocol.spec.McpClientTransport;
import io.modelcontextprotocol.spec.McpSchema;
import io.modelcontextprotocol.spec.McpSchema.CallToolRequest;
import io.modelcontextprotocol.spec.McpSchema.CallToolResult;
import io.modelcontextprotocol.spec.McpSchema.ProgressNotification;
import io.modelcontextprotocol.spec.McpSchema.TextContent;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import tools.jackson.databind.JsonNode;

/**
 * A server with the official client, which validates each result against the tool's schema. Every
 * call also checks that nothing that the client has received contains a password.
 */
public final class ToolClient implements AutoCloseable {

  /** All passwords of the tests begin with this. */
  static final String SECRET = "s3cr3t";

  private final List<ProgressNotification> progress = new CopyOnWriteArrayList<>();
  private final Runnable stopServer;
  private final McpSyncClient client;

  /** Connects over HTTP to a server in this process. */
  public ToolClient(Path folder, Connections connections) throws IOException {
    this(new InProcessRunner(), folder, connections);
  }

  ToolClient(CommandRunner runner, Path folder, Connections connections) throws IOException {
    this(Servers.withTools(runner, folder, "synod", connections).listen(0));
  }

  /** Connects over stdio. */
  public ToolClient(ServerProcess server) {
    this(server, () -> {});
  }

  private ToolClient(Listening listening) {
    this(HttpClientStreamableHttpTransport.builder(listening.address()).build(), listening::close);
  }

  private ToolClient(McpClientTransport transport, Runnable stopServer) {
    this.stopServer = stopServer;
    client =
        McpClient.sync(transport)
            .requestTimeout(Duration.ofMinutes(20))
            .initializationTimeout(Duration.ofMinutes(5))
            .enableCallToolSchemaCaching(true)
            .progressConsumer(progress::add)
            .build();
    client.initialize();
    client.listTools();
  }

  List<McpSchema.Tool> tools() {
    return client.listTools().tools();
  }

  public List<ProgressNotification> progress() {
    return List.copyOf(progress);
  }

  public String answer(String tool, Map<String, ?> arguments) {
    CallToolResult result = call(tool, arguments);
    assertThat(result.isError()).as(text(result)).isNotEqualTo(true);
    return text(result);
  }

  public JsonNode result(String tool, Map<String, ?> arguments) {
    CallToolResult result = call(tool, arguments);
    assertThat(result.isError()).as(text(result)).isNotEqualTo(true);
    return Json.of(result.structuredContent());
  }

  String error(String tool, Map<String, ?> arguments) {
    CallToolResult result = call(tool, arguments);
    assertThat(result.isError()).as(text(result)).isTrue();
    return text(result);
  }

  CallToolResult call(String tool, Map<String, ?> arguments) {
    CallToolResult result =
        client.callTool(
            new CallToolRequest(tool, new HashMap<>(arguments), Map.of("progressToken", tool)));
    assertThat(text(result) + result.structuredContent() + progress)
        .doesNotContain(SECRET, "Internal error")
        .doesNotContainPattern("://[^/\\s]*@");
    // The tests of the guide cover the limit of its pages.
    if (!tool.equals("guide")) {
      assertThat(text(result)).hasSizeLessThan(ResultPages.MAX_LENGTH + 500);
    }
    return result;
  }

  static String text(CallToolResult result) {
    return ((TextContent) result.content().getFirst()).text();
  }

  /** The values of a field in a list of objects. */
  static List<String> each(JsonNode list, String field) {
    return list.valueStream().map(item -> item.required(field).asString()).toList();
  }

  @Override
  public void close() {
    client.close();
    stopServer.run();
  }
}
