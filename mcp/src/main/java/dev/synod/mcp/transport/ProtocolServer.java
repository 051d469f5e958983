package dev.synod.mcp.transport;

import io.modelcontextprotocol.json.McpJsonMapper;
import io.modelcontextprotocol.json.jackson3.JacksonMcpJsonMapper;
import io.modelcontextprotocol.json.schema.JsonSchemaValidator;
import io.modelcontextprotocol.json.schema.JsonSchemaValidator.ValidationResponse;
import io.modelcontextprotocol.server.McpAsyncServer;
import io.modelcontextprotocol.server.McpServer;
import io.modelcontextprotocol.server.McpServerFeatures.AsyncResourceTemplateSpecification;
import io.modelcontextprotocol.spec.McpError;
import io.modelcontextprotocol.spec.McpSchema.Implementation;
import io.modelcontextprotocol.spec.McpSchema.ResourceTemplate;
import io.modelcontextprotocol.spec.McpSchema.ServerCapabilities;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import reactor.core.publisher.Mono;
import tools.jackson.databind.json.JsonMapper;

/** Offers features to MCP clients of every supported revision, over stdio or HTTP. */
public final class ProtocolServer {

  /** Tools validate their arguments themselves, with better messages. */
  private static final JsonSchemaValidator NO_VALIDATION =
      (schema, content) -> ValidationResponse.asValid(null);

  private final Implementation identity;
  private final String instructions;
  private final Features features;
  private final McpJsonMapper json = new JacksonMcpJsonMapper(JsonMapper.shared());

  /**
   * A server.
   *
   * @param instructions what a client tells its model about the features
   */
  public ProtocolServer(Implementation identity, String instructions, Features features) {
    this.identity = identity;
    this.instructions = instructions;
    this.features = features;
  }

  /** Serves one client until it closes the input. */
  public void serve(InputStream in, OutputStream out) throws IOException {
    StdioTransport streams = new StdioTransport(in, out, json, stateless());
    McpAsyncServer server = build(McpServer.async(streams));
    streams.serve();
    server.close();
  }

  /**
   * Serves clients over HTTP on the loopback interface.
   *
   * @param port 0 for any free port
   * @throws IOException if the port is taken
   */
  public Listening listen(int port) throws IOException {
    HttpTransport http = new HttpTransport(port, json, stateless());
    McpAsyncServer server = build(McpServer.async(http));
    return new Listening(http.address(), server);
  }

  /** A running HTTP server with its URL. */
  public record Listening(String address, McpAsyncServer server) implements AutoCloseable {

    @Override
    public void close() {
      server.closeGracefully().block();
    }
  }

  private StatelessServer stateless() {
    return new StatelessServer(identity, instructions, features, json, NO_VALIDATION);
  }

  /** Builds the server for the revisions with sessions, which starts the transport. */
  private McpAsyncServer build(McpServer.AsyncSpecification<?> server) {
    return server
        .serverInfo(identity)
        .instructions(instructions)
        .capabilities(
            ServerCapabilities.builder()
                .tools(false)
                .resources(false, false)
                .prompts(false)
                .build())
        .jsonMapper(json)
        .validateToolInputs(false)
        .jsonSchemaValidator(NO_VALIDATION)
        .tools(features.tools())
        .resources(features.resources())
        .resourceTemplates(anyResource())
        .prompts(features.prompts())
        .build();
  }

  /** The SDK lists every resource that it is given, so aliases are read through a template. */
  private AsyncResourceTemplateSpecification anyResource() {
    return new AsyncResourceTemplateSpecification(
        ResourceTemplate.builder("synod://{part}/{topic}", "page")
            .description("A page of the manual. The part is guides or reference.")
            .build(),
        (exchange, request) ->
            features
                .resource(request.uri())
                .map(each -> each.readHandler().apply(exchange, request))
                .orElseGet(() -> Mono.error(McpError.RESOURCE_NOT_FOUND.apply(request.uri()))));
  }
}
