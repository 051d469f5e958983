package dev.synod.spring.call;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A payment provider on the loopback interface. Each dialect follows the published behavior for a
 * key that is in use, a key with another body, and a replay.
 */
final class PaymentProvider implements AutoCloseable {

  static final Duration KEY_LIFETIME = Duration.ofDays(1);

  /** The statuses for a running request and for another body, and whether replays are marked. */
  enum Dialect {
    IETF_DRAFT(409, 422, false),
    STRIPE(409, 400, true),
    ADYEN(422, 422, false);

    private final int running;
    private final int mismatch;
    private final boolean marksReplays;

    Dialect(int running, int mismatch, boolean marksReplays) {
      this.running = running;
      this.mismatch = mismatch;
      this.marksReplays = marksReplays;
    }
  }

  /** What happens to one request. Once the scripted behaviors are used up, requests succeed. */
  enum Behavior {
    HEALTHY,
    DECLINED,
    /** The request is invalid. Its status, 404, is stored like any result. */
    UNKNOWN_CUSTOMER,
    /** Takes effect, but the connection closes without a response. */
    LOST_RESPONSE,
    /** Takes effect, and the response is lost. The provider then forgets the key. */
    EXPIRED_KEY,
    /** A gateway responds with 504. The request takes effect after three retries have met it. */
    SLOW,
    /** A gateway sends the request twice, and returns the response to the second. */
    DUPLICATED,

    /** Like {@link #SLOW}, but there is no response, so the client times out. */
    SILENT,
    /** These four are rejected before the provider looks up the key. */
    UNAVAILABLE,
    MOVED,
    RATE_LIMITED,
    UNAUTHORIZED
  }

  private static final int NO_RESPONSE = -1;
  private static final int CLOSED = 0;

  private final class Charge {
    final String body;
    final String entry;
    final Instant received = clock.get();
    int retriesLeft;
    int status;

    Charge(String path, String body) {
      this.body = body;
      this.entry = path + " " + body;
    }

    void finish(int result) {
      status = result;
      retriesLeft = 0;
      if (result == 200) {
        ledger.add(entry);
      }
    }
  }

  private final HttpServer server;
  private final Dialect dialect;
  private final Supplier<Instant> clock;
  private final ReentrantLock lock = new ReentrantLock();
  private final Deque<Behavior> script = new ConcurrentLinkedDeque<>();
  private final Map<String, Charge> charges = new LinkedHashMap<>();
  private final List<String> ledger = new CopyOnWriteArrayList<>();
  private final List<Headers> requests = new CopyOnWriteArrayList<>();

  PaymentProvider(Dialect dialect, Supplier<Instant> clock) throws IOException {
    this.dialect = dialect;
    this.clock = clock;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::serve);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /** Sets the behaviors of the next requests. */
  void next(Behavior... behaviors) {
    script.addAll(List.of(behaviors));
  }

  /** Returns the path and body of each request that has taken effect, once all have finished. */
  List<String> ledger() {
    lock.lock();
    try {
      charges.values().stream().filter(it -> it.retriesLeft > 0).forEach(it -> it.finish(200));
      return List.copyOf(ledger);
    } finally {
      lock.unlock();
    }
  }

  /** Returns a header of each request that has arrived, or an empty string where it is missing. */
  List<String> sent(String header) {
    return requests.stream().map(it -> Objects.toString(it.getFirst(header), "")).toList();
  }

  private void serve(HttpExchange exchange) throws IOException {
    String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    requests.add(exchange.getRequestHeaders());
    int status;
    lock.lock();
    try {
      status = respond(exchange, body, Objects.requireNonNullElse(script.poll(), Behavior.HEALTHY));
    } finally {
      lock.unlock();
    }
    if (status == CLOSED) {
      throw new IOException("the server closes the connection after an exception");
    } else if (status != NO_RESPONSE) {
      exchange.sendResponseHeaders(status, 0);
      exchange.getResponseBody().write(("id of " + body).getBytes(StandardCharsets.UTF_8));
      exchange.close();
    }
  }

  private int respond(HttpExchange exchange, String body, Behavior behavior) {
    String key = exchange.getRequestHeaders().getFirst("Idempotency-Key");
    Charge first = charges.get(key);
    boolean isKnown = first != null && clock.get().isBefore(first.received.plus(KEY_LIFETIME));
    return switch (behavior) {
      case UNAVAILABLE -> 503;
      case MOVED -> 301;
      case RATE_LIMITED -> 429;
      case UNAUTHORIZED -> 401;
      case DUPLICATED -> {
        respond(exchange, body, Behavior.SLOW);
        yield respond(exchange, body, Behavior.HEALTHY);
      }
      case HEALTHY, DECLINED, UNKNOWN_CUSTOMER, LOST_RESPONSE, EXPIRED_KEY, SLOW, SILENT ->
          isKnown
              ? repeat(exchange, Objects.requireNonNull(first), body)
              : begin(key, new Charge(exchange.getRequestURI().getPath(), body), behavior);
    };
  }

  private int begin(@Nullable String key, Charge charge, Behavior behavior) {
    if (key != null && behavior != Behavior.EXPIRED_KEY) {
      charges.put(key, charge);
    }
    if (behavior == Behavior.SLOW || behavior == Behavior.SILENT) {
      charge.retriesLeft = 3;
      return behavior == Behavior.SLOW ? 504 : NO_RESPONSE;
    }
    charge.finish(
        behavior == Behavior.DECLINED ? 402 : behavior == Behavior.UNKNOWN_CUSTOMER ? 404 : 200);
    boolean isLost = behavior == Behavior.LOST_RESPONSE || behavior == Behavior.EXPIRED_KEY;
    return isLost ? CLOSED : charge.status;
  }

  private int repeat(HttpExchange exchange, Charge first, String body) {
    if (!first.body.equals(body)) {
      return dialect.mismatch;
    }
    if (first.retriesLeft > 0) {
      if (--first.retriesLeft == 0) {
        first.finish(200);
      }
      return dialect.running;
    }
    if (dialect.marksReplays) {
      exchange.getResponseHeaders().set("Idempotent-Replayed", "true");
    }
    return first.status;
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
