package dev.synod.mcp.transport;

import io.modelcontextprotocol.json.TypeRef;
import io.modelcontextprotocol.modern.server.McpAsyncNotifier;
import io.modelcontextprotocol.spec.McpLoggableSession;
import io.modelcontextprotocol.spec.McpSchema.LoggingLevel;
import reactor.core.publisher.Mono;

/**
 * What the handler of a stateless request sees in place of a session. Its notifications, such as
 * progress, precede the response to that request.
 */
record CallSession(McpAsyncNotifier notifier) implements McpLoggableSession {

  @Override
  public Mono<Void> sendNotification(String method, Object params) {
    return notifier.notify(method, params);
  }

  @Override
  public <T> Mono<T> sendRequest(String method, Object params, TypeRef<T> type) {
    return Mono.error(
        new UnsupportedOperationException(
            "Cannot send %s: MCP %s does not allow requests from the server"
                .formatted(method, Revisions.STATELESS)));
  }

  @Override
  public boolean isNotificationForLevelAllowed(LoggingLevel level) {
    // The server does not declare the logging capability.
    return false;
  }

  @Override
  public void setMinLoggingLevel(LoggingLevel level) {}

  @Override
  public Mono<Void> closeGracefully() {
    return Mono.empty();
  }

  @Override
  public void close() {}
}
