package dev.synod.mcp.transport;

import io.modelcontextprotocol.common.McpTransportContext;
import io.modelcontextprotocol.json.McpJsonMapper;
import io.modelcontextprotocol.json.schema.JsonSchemaValidator;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCMessage;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCRequest;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCResponse;
import io.modelcontextprotocol.modern.McpException;
import io.modelcontextprotocol.modern.McpSchema;
import io.modelcontextprotocol.modern.McpSchema.CacheScope;
import io.modelcontextprotocol.modern.server.McpAsyncNotifier;
import io.modelcontextprotocol.modern.server.McpAsyncResponse;
import io.modelcontextprotocol.modern.server.McpRequestContext;
import io.modelcontextprotocol.modern.server.McpServer;
import io.modelcontextprotocol.modern.server.McpTransportResponse;
import io.modelcontextprotocol.modern.server.feature.McpAsyncPrompt;
import io.modelcontextprotocol.modern.server.feature.McpAsyncPromptRepository;
import io.modelcontextprotocol.modern.server.feature.McpAsyncResource;
import io.modelcontextprotocol.modern.server.feature.McpAsyncResourceRepository;
import io.modelcontextprotocol.modern.server.feature.McpAsyncTool;
import io.modelcontextprotocol.modern.server.feature.McpAsyncToolRepository;
import io.modelcontextprotocol.modern.server.feature.PromptsFeature;
import io.modelcontextprotocol.modern.server.feature.PromptsPage;
import io.modelcontextprotocol.modern.server.feature.ResourcesFeature;
import io.modelcontextprotocol.modern.server.feature.ResourcesPage;
import io.modelcontextprotocol.modern.server.feature.ToolsFeature;
import io.modelcontextprotocol.modern.server.feature.ToolsPage;
import io.modelcontextprotocol.server.McpAsyncServerExchange;
import io.modelcontextprotocol.server.McpServerFeatures.AsyncPromptSpecification;
import io.modelcontextprotocol.server.McpServerFeatures.AsyncResourceSpecification;
import io.modelcontextprotocol.server.McpServerFeatures.AsyncToolSpecification;
import io.modelcontextprotocol.spec.McpSchema.CallToolRequest;
import io.modelcontextprotocol.spec.McpSchema.ClientCapabilities;
import io.modelcontextprotocol.spec.McpSchema.GetPromptRequest;
import io.modelcontextprotocol.spec.McpSchema.Implementation;
import io.modelcontextprotocol.spec.McpSchema.ReadResourceRequest;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Serves the features in the stateless revision of MCP. The SDK has a second server for it, with
 * types of its own. They have the same JSON form as the types of the handlers, and are converted
 * through it; {@code McpSchema} is the stateless schema here.
 */
final class StatelessServer {

  /** The features change only with a restart, which a client of the HTTP server does not see. */
  private static final long TTL_MILLIS = 60_000;

  /** The texts depend on the user's settings, and may contain local paths. */
  private static final CacheScope SCOPE = CacheScope.PRIVATE;

  private final Features features;
  private final McpJsonMapper json;
  private final McpServer server;

  StatelessServer(
      Implementation identity,
      String instructions,
      Features features,
      McpJsonMapper json,
      JsonSchemaValidator validator) {
    this.features = features;
    this.json = json;
    server =
        McpServer.builder()
            .serverInfo(json.convertValue(identity, McpSchema.Implementation.class))
            .instructions(instructions)
            .supportedVersions(Revisions.SUPPORTED)
            .jsonMapper(json)
            .discoverCache(TTL_MILLIS, SCOPE)
            .feature(ToolsFeature.ofAsync(new Tools(), json, validator, TTL_MILLIS, SCOPE))
            .feature(ResourcesFeature.ofAsync(new Resources(), json, TTL_MILLIS, SCOPE))
            .feature(PromptsFeature.ofAsync(new Questions(), json, TTL_MILLIS, SCOPE))
            .build();
  }

  /** Validates a request. A tool does not run before the messages are subscribed to. */
  Mono<McpTransportResponse> handle(JSONRPCRequest request) {
    return server.handle(McpTransportContext.EMPTY, request);
  }

  /** The notifications of a request, and then its response. Unsubscribing cancels the request. */
  static Flux<JSONRPCMessage> messages(McpTransportResponse response) {
    return switch (response) {
      case McpTransportResponse.Result result -> Flux.just(result.response());
      case McpTransportResponse.Error error -> Flux.just(error.response());
      case McpTransportResponse.Streaming stream ->
          stream.messages().takeUntil(JSONRPCResponse.class::isInstance);
      default -> throw new IllegalArgumentException("Unknown kind of response: " + response);
    };
  }

  private final class Tools implements McpAsyncToolRepository {

    @Override
    public Mono<ToolsPage> list(McpRequestContext context, @Nullable String cursor) {
      return page(cursor, features.tools(), this::definition).map(ToolsPage::of);
    }

    @Override
    public Mono<McpAsyncTool> find(McpRequestContext context, String name) {
      return first(features.tools(), each -> each.tool().name().equals(name))
          .map(tool -> McpAsyncTool.of(definition(tool), handler(tool)));
    }

    private McpSchema.Tool definition(AsyncToolSpecification tool) {
      return json.convertValue(tool.tool(), McpSchema.Tool.class);
    }

    private McpAsyncTool.Handler handler(AsyncToolSpecification tool) {
      return (context, request) ->
          streamed(
              context,
              tool.callHandler(),
              json.convertValue(request, CallToolRequest.class),
              result -> json.convertValue(result, McpSchema.CallToolResult.class));
    }
  }

  private final class Resources implements McpAsyncResourceRepository {

    @Override
    public Mono<ResourcesPage> list(McpRequestContext context, @Nullable String cursor) {
      return page(
              cursor,
              features.resources(),
              each -> json.convertValue(each.resource(), McpSchema.Resource.class))
          .map(ResourcesPage::of);
    }

    @Override
    public Mono<McpAsyncResource> find(McpRequestContext context, String uri) {
      return Mono.justOrEmpty(features.resource(uri))
          .map(resource -> McpAsyncResource.of(handler(resource)));
    }

    private McpAsyncResource.Handler handler(AsyncResourceSpecification resource) {
      return (context, request) ->
          streamed(
              context,
              resource.readHandler(),
              json.convertValue(request, ReadResourceRequest.class),
              result -> cacheable(json.convertValue(result, McpSchema.ReadResourceResult.class)));
    }

    private static McpSchema.ReadResourceResult cacheable(McpSchema.ReadResourceResult read) {
      return new McpSchema.ReadResourceResult(
          read.contents(), TTL_MILLIS, SCOPE, read.resultType(), read.meta());
    }
  }

  private final class Questions implements McpAsyncPromptRepository {

    @Override
    public Mono<PromptsPage> list(McpRequestContext context, @Nullable String cursor) {
      return page(cursor, features.prompts(), this::definition).map(PromptsPage::of);
    }

    @Override
    public Mono<McpAsyncPrompt> find(McpRequestContext context, String name) {
      return first(features.prompts(), each -> each.prompt().name().equals(name))
          .map(prompt -> McpAsyncPrompt.of(definition(prompt), handler(prompt)));
    }

    private McpSchema.Prompt definition(AsyncPromptSpecification prompt) {
      return json.convertValue(prompt.prompt(), McpSchema.Prompt.class);
    }

    private McpAsyncPrompt.Handler handler(AsyncPromptSpecification prompt) {
      return (context, request) ->
          streamed(
              context,
              prompt.promptHandler(),
              json.convertValue(request, GetPromptRequest.class),
              result -> json.convertValue(result, McpSchema.GetPromptResult.class));
    }
  }

  /** The only page of a list. */
  private static <S, T> Mono<List<T>> page(
      @Nullable String cursor, List<S> all, Function<S, T> definition) {
    return cursor == null
        ? Mono.just(all.stream().map(definition).toList())
        : Mono.error(McpException.invalidParams("Invalid cursor. The list has only one page"));
  }

  private static <S> Mono<S> first(List<S> all, Predicate<S> wanted) {
    return Mono.justOrEmpty(all.stream().filter(wanted).findFirst());
  }

  /**
   * Runs a handler with a stream for its notifications. Even a request without a progress token
   * needs one, because an HTTP client cancels a request by closing the stream.
   */
  private <Q, R, O> Mono<McpAsyncResponse<O>> streamed(
      McpRequestContext context,
      BiFunction<McpAsyncServerExchange, Q, Mono<R>> handler,
      Q request,
      Function<R, O> outcome) {
    return Mono.just(
        McpAsyncResponse.streaming(
            notifier -> handler.apply(exchange(context, notifier), request).map(outcome)));
  }

  private McpAsyncServerExchange exchange(McpRequestContext context, McpAsyncNotifier notifier) {
    return new McpAsyncServerExchange(
        null,
        new CallSession(notifier),
        // The capabilities of a client are about requests to it, which CallSession cannot send.
        ClientCapabilities.builder().build(),
        json.convertValue(context.clientInfo(), Implementation.class),
        context.transportContext());
  }
}
