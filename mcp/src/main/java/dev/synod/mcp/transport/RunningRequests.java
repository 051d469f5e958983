package dev.synod.mcp.transport;

import io.modelcontextprotocol.spec.McpSchema.JSONRPCNotification;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * The running requests of a client, which it may cancel. The SDK's sessions do not support that.
 */
final class RunningRequests {

  private static final String CANCELLED = "notifications/cancelled";

  private final Map<Object, Sinks.Empty<Void>> running = new ConcurrentHashMap<>();

  /** Tracks a request. Cancelling it ends it without a response. */
  Mono<Void> run(Object id, Mono<Void> work) {
    return Mono.defer(() -> {
      Sinks.Empty<Void> end = Sinks.empty();
      running.put(id, end);
      return work.takeUntilOther(end.asMono()).doFinally(signal -> running.remove(id, end));
    });
  }

  /** Handles a cancellation; false for any other notification. */
  boolean cancelled(JSONRPCNotification notification) {
    if (!notification.method().equals(CANCELLED)) {
      return false;
    }
    Object id = notification.params() instanceof Map<?, ?> params ? params.get("requestId") : null;
    if (id != null) {
      cancel(id);
    }
    return true;
  }

  /** Cancels a request, unless it has ended. */
  void cancel(Object id) {
    Sinks.Empty<Void> end = running.get(id);
    if (end != null) {
      end.tryEmitEmpty();
    }
  }

  void cancelAll() {
    running.keySet().forEach(this::cancel);
  }
}
