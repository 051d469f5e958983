package dev.synod.mcp.transport;

import io.modelcontextprotocol.json.McpJsonMapper;
import io.modelcontextprotocol.json.TypeRef;
import io.modelcontextprotocol.modern.JsonRpc;
import io.modelcontextprotocol.spec.McpSchema;
import io.modelcontextprotocol.spec.McpSchema.JSONRPCMessage;
import io.modelcontextprotocol.spec.McpSchema.JSONRPCNotification;
import io.modelcontextprotocol.spec.McpServerSession;
import io.modelcontextprotocol.spec.McpServerTransport;
import io.modelcontextprotocol.spec.McpServerTransportProvider;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * MCP's stdio transport for one client: a message in each line. Stateless requests can be mixed
 * with those of the session.
 */
final class StdioTransport implements McpServerTransportProvider {

  private static final int MAX_LINE_BYTES = 1 << 20;

  private final InputStream in;
  private final OutputStream out;
  private final McpJsonMapper json;
  private final ReentrantLock writing = new ReentrantLock();
  private final RunningRequests running = new RunningRequests();
  private final StatelessServer stateless;
  private @Nullable McpServerSession session;
  private boolean sessionRequested;
  private @Nullable Object revision;

  /** The responses that each running batch has collected, by the IDs of its requests. */
  private final Map<Object, Queue<Object>> batched = new ConcurrentHashMap<>();

  StdioTransport(InputStream in, OutputStream out, McpJsonMapper json, StatelessServer stateless) {
    this.in = in;
    this.out = out;
    this.json = json;
    this.stateless = stateless;
  }

  @Override
  public void setSessionFactory(McpServerSession.Factory factory) {
    session = factory.create(new Lines());
  }

  /** Serves until the client closes the input, and then cancels running requests. */
  void serve() throws IOException {
    for (byte[] line = line(); line != null; line = line()) {
      if (line.length > MAX_LINE_BYTES) {
        write(
            JsonRpcErrors.withoutRequest(
                "The line exceeds the limit of " + MAX_LINE_BYTES + " bytes"));
      } else if (line.length > 0) {
        handle(line);
      }
    }
    running.cancelAll();
  }

  private void handle(byte[] line) throws IOException {
    JsonRpc.JSONRPCMessage message;
    String text = new String(line, StandardCharsets.UTF_8);
    try {
      if (Batch.isOne(text, revision)) {
        respond(Batch.parse(text, json)).onErrorComplete().subscribe();
        return;
      }
      message = JsonRpc.deserializeMessage(json, text);
    } catch (IOException | RuntimeException malformed) {
      write(JsonRpcErrors.unreadable("The line", malformed));
      return;
    }
    Mono<Void> work =
        message instanceof JsonRpc.JSONRPCRequest request
            ? running.run(request.id(), respond(request))
            : inSession(Revisions.forSession(message));
    work.onErrorComplete().subscribe();
  }

  /** Sends the responses as one array, or nothing if there are none. */
  private Mono<Void> respond(Batch batch) {
    Queue<Object> responses = new ConcurrentLinkedQueue<>(batch.errors());
    List<Mono<Void>> work = new ArrayList<>();
    for (JSONRPCMessage message : batch.messages()) {
      if (message instanceof McpSchema.JSONRPCRequest request) {
        batched.put(request.id(), responses);
        work.add(
            running
                .run(request.id(), inSession(request))
                .doOnTerminate(() -> batched.remove(request.id())));
      } else {
        work.add(inSession(message));
      }
    }
    return Mono.whenDelayError(work)
        .onErrorComplete()
        .then(Mono.defer(() -> responses.isEmpty() ? Mono.<Void>empty() : send(responses)));
  }

  private Mono<Void> respond(JsonRpc.JSONRPCRequest request) {
    if (!Revisions.isStateless(request.method(), request.params())) {
      if (request.method().equals(McpSchema.METHOD_INITIALIZE)) {
        sessionRequested = true;
        revision =
            request.params() instanceof Map<?, ?> params ? params.get("protocolVersion") : null;
      }
      // Before initialize, the session would hold back its response, and the client would hang.
      // The stateless server reports the missing metadata instead. Only a ping may come first.
      if (sessionRequested || request.method().equals(McpSchema.METHOD_PING)) {
        return inSession(Revisions.forSession(request));
      }
    }
    return stateless
        .handle(request)
        .flatMapMany(StatelessServer::messages)
        .concatMap(this::send)
        .then();
  }

  private Mono<Void> inSession(JSONRPCMessage message) {
    McpServerSession to = session;
    return to == null || (message instanceof JSONRPCNotification note && running.cancelled(note))
        ? Mono.empty()
        : to.handle(message);
  }

  /** The next line, cut off after one byte more than allowed; null at the end. */
  private byte @Nullable [] line() throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    int next = in.read();
    if (next < 0) {
      return null;
    }
    while (next >= 0 && next != '\n') {
      if (line.size() <= MAX_LINE_BYTES) {
        line.write(next);
      }
      next = in.read();
    }
    return line.toByteArray();
  }

  private Mono<Void> send(Object message) {
    return Mono.fromCallable(() -> {
      write(message);
      return null;
    });
  }

  private void write(Object message) throws IOException {
    String line = json.writeValueAsString(message) + "\n";
    writing.lock();
    try {
      out.write(line.getBytes(StandardCharsets.UTF_8));
      out.flush();
    } finally {
      writing.unlock();
    }
  }

  @Override
  public Mono<Void> notifyClients(String method, Object params) {
    McpServerSession to = session;
    return to == null ? Mono.empty() : to.sendNotification(method, params);
  }

  @Override
  public Mono<Void> closeGracefully() {
    return Mono.fromRunnable(running::cancelAll);
  }

  private final class Lines implements McpServerTransport {

    @Override
    public Mono<Void> sendMessage(JSONRPCMessage message) {
      Queue<Object> batch =
          message instanceof McpSchema.JSONRPCResponse response ? batched.get(response.id()) : null;
      return batch == null ? send(message) : Mono.fromRunnable(() -> batch.add(message));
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
}
