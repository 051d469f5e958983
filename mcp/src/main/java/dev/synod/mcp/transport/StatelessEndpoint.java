package dev.synod.mcp.transport;

import com.sun.net.httpserver.HttpExchange;
import dev.synod.mcp.transport.RequestGuard.Refusal;
import io.modelcontextprotocol.json.McpJsonMapper;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCMessage;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCNotification;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCRequest;
import io.modelcontextprotocol.modern.McpSchema.ErrorCodes;
import io.modelcontextprotocol.modern.server.McpTransportResponse;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Serves stateless messages over HTTP. A client cancels a request by closing its response. */
final class StatelessEndpoint {

  private final StatelessServer server;
  private final McpJsonMapper json;
  private final RunningRequests running = new RunningRequests();

  StatelessEndpoint(StatelessServer server, McpJsonMapper json) {
    this.server = server;
    this.json = json;
  }

  /** Serves a message with valid headers; returns a refusal if it is invalid. */
  @Nullable Refusal serve(HttpExchange exchange, JSONRPCMessage message) throws IOException {
    if (message instanceof JSONRPCNotification) {
      // Even a cancellation has no effect, because its request id may be that of another client.
      exchange.sendResponseHeaders(202, -1);
      return null;
    }
    if (!(message instanceof JSONRPCRequest request)) {
      return new Refusal(400, "The request body is a response, but the server sends no requests");
    }
    McpTransportResponse response = Objects.requireNonNull(server.handle(request).block());
    if (response instanceof McpTransportResponse.Error error) {
      return new Refusal(status(error.response().error().code()), error.response());
    }
    EventStream events = new EventStream(exchange, json);
    // Different clients use the same request ids, so the stream identifies the request.
    events.serve(
        running.run(events, StatelessServer.messages(response).concatMap(events::send).then()));
    return null;
  }

  void cancelAll() {
    running.cancelAll();
  }

  private static int status(int errorCode) {
    return switch (errorCode) {
      case ErrorCodes.METHOD_NOT_FOUND -> 404;
      case ErrorCodes.INTERNAL_ERROR -> 500;
      default -> 400;
    };
  }
}
