package dev.synod.mcp.transport;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.synod.mcp.transport.RequestGuard.Refusal;
import io.modelcontextprotocol.json.McpJsonMapper;
import io.modelcontextprotocol.modern.JsonRpc;
import io.modelcontextprotocol.spec.HttpHeaders;
import io.modelcontextprotocol.spec.McpSchema;
import io.modelcontextprotocol.spec.McpSchema.InitializeRequest;
import io.modelcontextprotocol.spec.McpSchema.InitializeResult;
import io.modelcontextprotocol.spec.McpSchema.JSONRPCMessage;
import io.modelcontextprotocol.spec.McpSchema.JSONRPCNotification;
import io.modelcontextprotocol.spec.McpSchema.JSONRPCRequest;
import io.modelcontextprotocol.spec.McpSchema.JSONRPCResponse;
import io.modelcontextprotocol.spec.McpStreamableServerSession;
import io.modelcontextprotocol.spec.McpStreamableServerSession.McpStreamableServerSessionInit;
import io.modelcontextprotocol.spec.McpStreamableServerSession.McpStreamableServerSessionStream;
import io.modelcontextprotocol.spec.McpStreamableServerTransportProvider;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * MCP's streamable HTTP transport for many clients, on the loopback interface only. Each response
 * is a stream of its own; there are no server-initiated messages. Stateless requests and sessions
 * share the endpoint.
 */
final class HttpTransport implements McpStreamableServerTransportProvider {

  private static final String PATH = "/mcp";

  /** The maximum number of sessions; a further one ends the session that has been idle longest. */
  private static final int MAX_CLIENTS = 100;

  static {
    // The time in seconds that the JDK's server waits for the rest of a refused request.
    System.setProperty("sun.net.httpserver.maxReqTime", "30");
  }

  private static final Refusal NO_SESSION_ID =
      new Refusal(
          400,
          "Missing Mcp-Session-Id header. Send initialize to start a session, or use protocol"
              + " version "
              + Revisions.STATELESS);

  private static final Refusal UNKNOWN_SESSION =
      new Refusal(404, "Unknown session. Send initialize to start a new one");

  private record Client(
      McpStreamableServerSession session, String revision, RunningRequests running) {}

  private final McpJsonMapper json;
  private final HttpServer server;
  private final RequestGuard guard;
  private final StatelessEndpoint stateless;
  private final ReentrantLock lock = new ReentrantLock();
  private final SequencedMap<String, Client> clients = new LinkedHashMap<>(16, 0.75f, true);
  private McpStreamableServerSession.@Nullable Factory sessions;

  /**
   * A server that is not started yet.
   *
   * @param port 0 for any free port
   * @throws IOException if the port is taken
   */
  HttpTransport(int port, McpJsonMapper json, StatelessServer stateless) throws IOException {
    this.json = json;
    this.stateless = new StatelessEndpoint(stateless, json);
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    guard = new RequestGuard(port());
  }

  int port() {
    return server.getAddress().getPort();
  }

  String address() {
    // The address, not localhost, which some clients resolve to the other IP version.
    InetAddress here = server.getAddress().getAddress();
    String host = here instanceof Inet6Address ? "[::1]" : here.getHostAddress();
    return "http://" + host + ":" + port() + PATH;
  }

  @Override
  public void setSessionFactory(McpStreamableServerSession.Factory factory) {
    sessions = factory;
    server.createContext(PATH, this::answer);
    server.start();
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      Refusal refusal = guard.refuse(exchange.getRequestMethod(), exchange.getRequestHeaders());
      if (refusal == null && !exchange.getRequestURI().getPath().equals(PATH)) {
        refusal = new Refusal(404, "Unknown path. The endpoint is " + PATH);
      }
      if (refusal == null) {
        refusal = serve(exchange);
      }
      if (refusal != null) {
        exchange.getResponseHeaders().set("Connection", "close");
        respond(exchange, refusal.status(), json.writeValueAsString(refusal.error()));
      }
    }
  }

  /** Serves a request with valid headers; returns a refusal if its body or session is invalid. */
  private @Nullable Refusal serve(HttpExchange exchange) throws IOException {
    Headers headers = exchange.getRequestHeaders();
    if (exchange.getRequestMethod().equals("DELETE")) {
      Refusal refusal = ProtocolHeaders.unsupportedVersion(headers, null);
      return refusal != null ? refusal : endSession(exchange);
    }
    byte[] body = exchange.getRequestBody().readNBytes(RequestGuard.MAX_BYTES + 1);
    if (body.length > RequestGuard.MAX_BYTES) {
      return RequestGuard.tooLong();
    }
    String text = new String(body, StandardCharsets.UTF_8);
    Client client = locked(() -> clients.get(sessionId(exchange)));
    if (client != null && Batch.isOne(text, client.revision())) {
      Refusal refusal = ProtocolHeaders.unsupportedVersion(headers, null);
      return refusal != null ? refusal : serveBatch(exchange, client, text);
    }
    JsonRpc.JSONRPCMessage message;
    try {
      message = JsonRpc.deserializeMessage(json, text);
    } catch (IOException | RuntimeException malformed) {
      // A batch of an expired session ends here, and its client must learn to start a new one.
      return client == null && !sessionId(exchange).isEmpty() && text.startsWith("[")
          ? UNKNOWN_SESSION
          : unreadable(malformed);
    }
    Refusal refusal = ProtocolHeaders.refuse(headers, message);
    if (refusal != null) {
      return refusal;
    }
    return ProtocolHeaders.isStateless(headers, message)
        ? stateless.serve(exchange, message)
        : serveInSession(exchange, client, Revisions.forSession(message));
  }

  private @Nullable Refusal serveBatch(HttpExchange exchange, Client client, String text)
      throws IOException {
    Batch batch;
    try {
      batch = Batch.parse(text, json);
    } catch (IOException malformed) {
      return unreadable(malformed);
    }
    serve(exchange, client, batch);
    return null;
  }

  private static Refusal unreadable(Exception malformed) {
    return new Refusal(400, JsonRpcErrors.unreadable("The request body", malformed));
  }

  private @Nullable Refusal serveInSession(
      HttpExchange exchange, @Nullable Client client, JSONRPCMessage message) throws IOException {
    if (message instanceof JSONRPCRequest request
        && request.method().equals(McpSchema.METHOD_INITIALIZE)) {
      return startSession(exchange, request);
    }
    if (client == null) {
      return sessionId(exchange).isEmpty() ? NO_SESSION_ID : UNKNOWN_SESSION;
    }
    serve(exchange, client, new Batch(List.of(message), List.of()));
    return null;
  }

  /** The session id of a request; empty if it has none. */
  private static String sessionId(HttpExchange exchange) {
    return Objects.toString(exchange.getRequestHeaders().getFirst(HttpHeaders.MCP_SESSION_ID), "");
  }

  /** The responses share one stream, and each is sent when it is ready. */
  private void serve(HttpExchange exchange, Client client, Batch batch) throws IOException {
    EventStream events = new EventStream(exchange, json);
    List<Mono<Void>> responses =
        new ArrayList<>(batch.errors().stream().map(events::send).toList());
    for (JSONRPCMessage message : batch.messages()) {
      switch (message) {
        case JSONRPCRequest request ->
            responses.add(
                Mono.using(
                    () -> client.session().responseStream(events),
                    stream -> client.running().run(request.id(), stream.handle(request)),
                    McpStreamableServerSessionStream::releaseTransport));
        case JSONRPCNotification notification -> {
          if (!client.running().cancelled(notification)) {
            client.session().accept(notification).onErrorComplete().block();
          }
        }
        case JSONRPCResponse response ->
            client.session().accept(response).onErrorComplete().block();
        default -> throw new IOException("Unsupported message type for this protocol version");
      }
    }
    if (responses.isEmpty()) {
      exchange.sendResponseHeaders(202, -1);
    } else {
      events.serve(Mono.whenDelayError(responses));
    }
  }

  private @Nullable Refusal startSession(HttpExchange exchange, JSONRPCRequest request)
      throws IOException {
    InitializeRequest asked;
    try {
      asked = json.convertValue(request.params(), InitializeRequest.class);
    } catch (RuntimeException malformed) {
      asked = null;
    }
    if (asked == null || asked.protocolVersion() == null) {
      return new Refusal(400, "Invalid initialize request: params must contain a protocolVersion");
    }
    McpStreamableServerSessionInit begun = Objects.requireNonNull(sessions).startSession(asked);
    InitializeResult result = begun.initResult().block();
    String id = begun.session().getId();
    add(id, new Client(begun.session(), asked.protocolVersion(), new RunningRequests()));
    exchange.getResponseHeaders().set(HttpHeaders.MCP_SESSION_ID, id);
    respond(exchange, 200, json.writeValueAsString(JSONRPCResponse.result(request.id(), result)));
    return null;
  }

  private @Nullable Refusal endSession(HttpExchange exchange) throws IOException {
    String id = sessionId(exchange);
    Client client = locked(() -> clients.remove(id));
    if (client == null) {
      return id.isEmpty() ? NO_SESSION_ID : UNKNOWN_SESSION;
    }
    end(client);
    exchange.sendResponseHeaders(204, -1);
    return null;
  }

  private static void respond(HttpExchange exchange, int status, String body) throws IOException {
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().set("Content-Type", "application/json");
    exchange.sendResponseHeaders(status, bytes.length);
    exchange.getResponseBody().write(bytes);
    // Closing the exchange waits for the rest of the request.
    exchange.getResponseBody().flush();
  }

  // ---- clients

  private void add(String id, Client client) {
    Client oldest =
        locked(() -> {
          clients.put(id, client);
          return clients.size() > MAX_CLIENTS ? clients.pollFirstEntry().getValue() : null;
        });
    if (oldest != null) {
      end(oldest);
    }
  }

  private <T extends @Nullable Object> T locked(Supplier<T> access) {
    lock.lock();
    try {
      return access.get();
    } finally {
      lock.unlock();
    }
  }

  private static void end(Client client) {
    client.running().cancelAll();
    client.session().closeGracefully().onErrorComplete().block();
  }

  @Override
  public Mono<Void> notifyClients(String method, Object params) {
    return Mono.empty();
  }

  @Override
  public Mono<Void> closeGracefully() {
    return Mono.fromRunnable(() -> {
      List<Client> all =
          locked(() -> {
            List<Client> open = List.copyOf(clients.values());
            clients.clear();
            return open;
          });
      all.forEach(HttpTransport::end);
      stateless.cancelAll();
      server.stop(0);
    });
  }
}
