package dev.synod.cli.mcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.cli.InProcessRunner;
import dev.synod.cli.database.Connections;
import dev.synod.cli.mcp.tools.CommandRunner;
import dev.synod.cli.mcp.tools.CommandRunner.Outcome;
import dev.synod.mcp.AssistantServer;
import dev.synod.mcp.transport.ProtocolServer.Listening;
import dev.synod.testing.Large;
import io.modelcontextprotocol.client.transport.HttpClientStreamableHttpTransport;
import io.modelcontextprotocol.modern.McpSchema.CacheScope;
import io.modelcontextprotocol.modern.McpSchema.CacheableResult;
import io.modelcontextprotocol.modern.McpSchema.CallToolResult;
import io.modelcontextprotocol.modern.McpSchema.DiscoverResult;
import io.modelcontextprotocol.modern.McpSchema.ProgressParams;
import io.modelcontextprotocol.modern.McpSchema.ReadResourceResult;
import io.modelcontextprotocol.modern.client.McpClient;
import io.modelcontextprotocol.modern.client.McpSyncClient;
import io.modelcontextprotocol.modern.client.transport.HttpClientMcpTransport;
import io.modelcontextprotocol.modern.client.transport.McpClientTransport;
import io.modelcontextprotocol.modern.client.transport.StdioMcpClientTransport;
import io.modelcontextprotocol.spec.McpSchema.ReadResourceRequest;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import reactor.core.Disposable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Revision 2026-07-28, by the client of the protocol's own SDK. */
@Large
class StatelessClientTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Map<String, Object> MAJORITY = Map.of("expression", "majority(a, b, c)");

  enum Transport {
    STDIO,
    HTTP
  }

  @TempDir private Path folder;

  private final List<AutoCloseable> open = new ArrayList<>();

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable each : open) {
      each.close();
    }
  }

  private AssistantServer server(CommandRunner runner) throws IOException {
    return Servers.withTools(runner, folder, "synod", Connections.NONE);
  }

  private McpClientTransport connect(Transport transport, CommandRunner runner) throws IOException {
    AssistantServer server = server(runner);
    if (transport == Transport.HTTP) {
      Listening listening = server.listen(0);
      open.add(listening);
      return HttpClientMcpTransport.builder(listening.address()).build();
    }
    Pipe requests = Pipe.open();
    Pipe responses = Pipe.open();
    FutureTask<Void> serving =
        new FutureTask<>(() -> {
          try (var out = Channels.newOutputStream(responses.sink())) {
            server.serve(Channels.newInputStream(requests.source()), out);
          }
          return null;
        });
    Thread.ofPlatform().daemon().start(serving);
    StdioMcpClientTransport streams =
        StdioMcpClientTransport.builder(
                Channels.newInputStream(responses.source()),
                Channels.newOutputStream(requests.sink()))
            .start();
    open.add(requests.sink());
    open.add(() -> serving.get(2, TimeUnit.MINUTES));
    open.add(streams::close);
    return streams;
  }

  private static McpSyncClient client(McpClientTransport transport) {
    return McpClient.sync(transport).roundTimeout(TIMEOUT).build();
  }

  @ParameterizedTest
  @EnumSource
  void featuresWorkWithoutAHandshake(Transport transport) throws IOException {
    McpSyncClient client = client(connect(transport, new InProcessRunner()));

    CallToolResult quorum = client.tool("quorum").arguments(MAJORITY).call();
    assertThat(quorum.structuredContent()).extracting("readResilience").isEqualTo(1);
    CallToolResult wrong = client.tool("quorum").arguments(Map.of("speed", 1)).call();
    assertThat(wrong.isError()).isTrue();
    assertThat(wrong.content().toString()).contains("quorum: unknown argument speed");

    ReadResourceResult guide = client.resource("synod://guides/saga").read();
    assertThat(guide.contents().toString()).contains("text/markdown", "compensation");
    String prompt = client.prompts().list().prompts().getFirst().name();
    assertThat(client.prompt(prompt).arguments(Map.of("about", "hats")).get().messages().toString())
        .contains("hats");

    DiscoverResult server = client.discover();
    assertThat(server.supportedVersions()).startsWith("2026-07-28", "2025-11-25");
    assertThat(server.instructions()).startsWith("Synod");
    assertThat(server.meta().toString()).contains("name=synod", "version=test");
    assertThat(
            List.<CacheableResult>of(
                server,
                guide,
                client.tools().list(),
                client.prompts().list(),
                client.resources().list(),
                client.resourceTemplates().list()))
        .allSatisfy(result -> {
          assertThat(result.ttlMs()).isEqualTo(60_000);
          assertThat(result.cacheScope()).isEqualTo(CacheScope.PRIVATE);
        });
  }

  @Test
  void sessionOnTheSameEndpointSeesTheSameFeatures() throws IOException {
    try (Listening listening = server(new InProcessRunner()).listen(0);
        var session =
            io.modelcontextprotocol.client.McpClient.sync(
                    HttpClientStreamableHttpTransport.builder(listening.address()).build())
                .initializationTimeout(TIMEOUT)
                .requestTimeout(TIMEOUT)
                .build()) {
      assertThat(session.initialize().protocolVersion()).isEqualTo("2025-11-25");
      McpSyncClient client = client(HttpClientMcpTransport.builder(listening.address()).build());

      assertThat(json(client.tools().list().tools())).isEqualTo(json(session.listTools().tools()));
      assertThat(json(client.resources().list().resources()))
          .containsExactlyInAnyOrderElementsOf(json(session.listResources().resources()));
      String alias = "synod://guides/zab";
      assertThat(client.resources().list().resources()).noneMatch(each -> each.uri().equals(alias));
      assertThat(json(client.resource(alias).read().contents()))
          .hasSize(1)
          .isEqualTo(
              json(session.readResource(ReadResourceRequest.builder(alias).build()).contents()));
      assertThatThrownBy(
              () -> session.readResource(ReadResourceRequest.builder(alias + "x").build()))
          .hasMessageContaining("not found");
      assertThat(json(client.prompts().list().prompts()))
          .containsExactlyInAnyOrderElementsOf(json(session.listPrompts().prompts()));
    }
  }

  private static List<JsonNode> json(List<?> definitions) {
    return definitions.stream().<JsonNode>map(JsonMapper.shared()::valueToTree).toList();
  }

  @ParameterizedTest
  @EnumSource
  void progressIncreasesAndPrecedesTheResult(Transport transport) throws IOException {
    CommandRunner phases =
        (line, listener, cancelled) -> {
          listener.progressed("first", 1, 2);
          listener.progressed("first", 2, 2);
          listener.progressed("second", 1, 1);
          return new Outcome(false, "", "done", null);
        };
    List<ProgressParams> progress = new CopyOnWriteArrayList<>();

    client(connect(transport, phases))
        .tool("quorum")
        .arguments(MAJORITY)
        .progress(progress::add)
        .call();

    assertThat(progress)
        .map(step -> step.message() + " " + step.progress() + "/" + step.total())
        .containsExactly("first 1.0/2.0", "first 2.0/2.0", "second 3.0/3.0");
  }

  /** The client sends a notification over stdio, and closes the response over HTTP. */
  @ParameterizedTest
  @EnumSource
  void cancellationStopsACommandThatReportsNoProgress(Transport transport) throws Exception {
    CountDownLatch started = new CountDownLatch(1);
    CountDownLatch stopped = new CountDownLatch(1);
    CommandRunner endless =
        (line, listener, cancelled) -> {
          started.countDown();
          while (!cancelled.getAsBoolean()) {
            LockSupport.parkNanos(1_000_000);
          }
          stopped.countDown();
          return new Outcome(false, "", "stopped", null);
        };
    Disposable call =
        McpClient.async(connect(transport, endless))
            .roundTimeout(TIMEOUT)
            .build()
            .tool("quorum")
            .arguments(MAJORITY)
            .call()
            .subscribe();
    assertThat(started.await(1, TimeUnit.MINUTES)).as("started").isTrue();

    call.dispose();

    assertThat(stopped.await(1, TimeUnit.MINUTES)).as("stopped").isTrue();
  }
}
