package dev.synod.mcp.transport;

import com.sun.net.httpserver.HttpExchange;
import io.modelcontextprotocol.json.McpJsonMapper;
import io.modelcontextprotocol.json.TypeRef;
import io.modelcontextprotocol.spec.McpSchema.JSONRPCMessage;
import io.modelcontextprotocol.spec.McpStreamableServerTransport;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

/** The response to one request as server-sent events. The last event is the result. */
final class EventStream implements McpStreamableServerTransport {

  /** The interval of checks whether the client is still connected. */
  private static final Duration PING_INTERVAL = Duration.ofSeconds(1);

  private final HttpExchange exchange;
  private final McpJsonMapper json;
  private final Sinks.Empty<Void> disconnected = Sinks.empty();
  private final ReentrantLock writing = new ReentrantLock();

  EventStream(HttpExchange exchange, McpJsonMapper json) {
    this.exchange = exchange;
    this.json = json;
  }

  /**
   * Sends the headers and waits for the work that writes the events. The work is canceled if the
   * client disconnects.
   */
  void serve(Mono<Void> work) throws IOException {
    exchange.getResponseHeaders().set("Content-Type", "text/event-stream");
    exchange.getResponseHeaders().set("Cache-Control", "no-store");
    exchange.getResponseHeaders().set("X-Accel-Buffering", "no");
    exchange.sendResponseHeaders(200, 0);
    exchange.getResponseBody().flush();
    Disposable pings =
        Flux.interval(PING_INTERVAL, Schedulers.boundedElastic()).subscribe(tick -> ping());
    try {
      work.takeUntilOther(disconnected.asMono()).onErrorComplete().block();
    } finally {
      pings.dispose();
    }
  }

  /** Sends a comment, which clients ignore. Only a write detects a closed connection. */
  private void ping() {
    try {
      write(": at work\n\n");
    } catch (IOException closed) {
      // The write has cancelled the call.
    }
  }

  /** Sends a message of any revision. */
  Mono<Void> send(Object message) {
    return Mono.fromCallable(() -> {
      write("event: message\ndata: " + json.writeValueAsString(message) + "\n\n");
      return null;
    });
  }

  @Override
  public Mono<Void> sendMessage(JSONRPCMessage message) {
    return send(message);
  }

  @Override
  public Mono<Void> sendMessage(JSONRPCMessage message, String id) {
    // Streams are not resumed, so events need no ids.
    return sendMessage(message);
  }

  private void write(String event) throws IOException {
    writing.lock();
    try {
      exchange.getResponseBody().write(event.getBytes(StandardCharsets.UTF_8));
      exchange.getResponseBody().flush();
    } catch (IOException broken) {
      disconnected.tryEmitEmpty();
      throw broken;
    } finally {
      writing.unlock();
    }
  }

  @Override
  public <T> T unmarshalFrom(Object data, TypeRef<T> type) {
    return json.convertValue(data, type);
  }

  @Override
  public Mono<Void> closeGracefully() {
    return Mono.empty();
  }
}
