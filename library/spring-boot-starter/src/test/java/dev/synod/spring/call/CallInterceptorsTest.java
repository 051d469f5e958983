package dev.synod.spring.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.synod.patterns.call.CallRefusedException;
import dev.synod.patterns.call.Calls;
import dev.synod.patterns.call.Deadlines;
import dev.synod.patterns.call.HttpCalls;
import dev.synod.spring.call.CallFailedException.Reason;
import dev.synod.testing.Large;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.http.HttpMethod;
import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.http.client.ClientHttpRequestInterceptor;
import org.springframework.http.client.HttpComponentsClientHttpRequestFactory;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.http.converter.StringHttpMessageConverter;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.RestClient;

/** Real clients against a server whose response is named by the last segment of the path. */
@Timeout(300)
class CallInterceptorsTest {

  private static final ClientHttpRequestFactory JDK = new JdkClientHttpRequestFactory();

  private final List<Headers> received = new CopyOnWriteArrayList<>();
  private final Semaphore hanging = new Semaphore(0);
  private final Semaphore resumed = new Semaphore(0);
  private final MeterRegistry meters = new SimpleMeterRegistry();
  private HttpServer server;
  private CallPolicies policies;
  private CallInterceptors interceptors;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/", this::respond);
    server.start();
  }

  @AfterEach
  void stop() {
    resumed.release(100);
    server.stop(0);
  }

  private void respond(HttpExchange exchange) throws IOException {
    exchange.getRequestBody().readAllBytes();
    received.add(exchange.getRequestHeaders());
    String kind = exchange.getRequestURI().getPath().replaceAll(".*/", "");
    String delay = exchange.getRequestHeaders().getFirst("Delay");
    if (delay != null) {
      exchange.getResponseHeaders().set("Retry-After", delay);
    }
    switch (kind) {
      case "drop" -> {}
      case "hang" -> {
        hanging.release();
        resumed.acquireUninterruptibly();
        exchange.sendResponseHeaders(200, -1);
      }
      case "passed-on" -> {
        exchange.getResponseHeaders().set(HttpCalls.SHOULD_RETRY_HEADER, "false");
        exchange.sendResponseHeaders(503, -1);
      }
      default -> exchange.sendResponseHeaders(Integer.parseInt(kind), -1);
    }
    exchange.close();
  }

  private static ApplicationContextRunner application(String... settings) {
    return new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(CallAutoConfiguration.class))
        .withPropertyValues(
            Stream.concat(Stream.of("timeout-duration=1m", "wait-duration=0"), Stream.of(settings))
                .map("synod.calls.bank."::concat)
                .toArray(String[]::new));
  }

  private RestClient bank(String... settings) {
    application(settings)
        .withBean(MeterRegistry.class, () -> meters, bean -> bean.setDestroyMethodName(""))
        .run(context -> {
          policies = context.getBean(CallPolicies.class);
          interceptors = context.getBean(CallInterceptors.class);
        });
    return client(JDK, server.getAddress().getPort(), interceptors.to("bank"));
  }

  private static RestClient client(
      ClientHttpRequestFactory factory, int port, ClientHttpRequestInterceptor interceptor) {
    return RestClient.builder()
        .requestFactory(factory)
        .configureMessageConverters(
            converters -> converters.addCustomConverter(new StringHttpMessageConverter()))
        .baseUrl("http://127.0.0.1:" + port + "/v1")
        .requestInterceptor(interceptor)
        .build();
  }

  private static Object send(RestClient client, String method, String path, String... header) {
    return client
        .method(HttpMethod.valueOf(method))
        .uri(path)
        .headers(all -> {
          if (header.length > 0) {
            all.set(header[0], header[1]);
          }
        })
        .retrieve()
        .toBodilessEntity();
  }

  private static void assertFails(Reason reason, ThrowingCallable call) {
    assertThatExceptionOfType(CallFailedException.class)
        .isThrownBy(call)
        .extracting(CallFailedException::reason)
        .isEqualTo(reason);
  }

  private List<String> sent(String header) {
    return received.stream().map(each -> each.getFirst(header)).toList();
  }

  private double retries() {
    Counter counter = meters.find("synod.call.events").tag("event", "retried").counter();
    return counter == null ? 0 : counter.count();
  }

  @ParameterizedTest
  @CsvSource({
    "transient-failures, 503,       3, FAILED",
    "transient-failures, 429,       3, FAILED",
    "transient-failures, 504,       3, TIMED_OUT",
    "transient-failures, 500,       1, FAILED",
    "transient-failures, passed-on, 1, FAILED",
    "own-failures,       503,       3, FAILED",
    "own-failures,       drop,      3, FAILED",
    "own-failures,       504,       1, TIMED_OUT",
    "own-failures,       passed-on, 1, FAILED"
  })
  @Large
  void eachFailureIsRetriedInOneLayer(String retryOn, String kind, int requests, Reason reason) {
    RestClient bank = bank("retry-on=" + retryOn);

    assertFails(reason, () -> send(bank, "PUT", "/" + kind));
    assertThat(received).hasSize(requests);
  }

  @ParameterizedTest
  @CsvSource({"transient-failures, 2", "own-failures, 0"})
  void aTimeoutIsRetriedOnlyIfNoLayerBelowCan(String retryOn, int retries) {
    RestClient bank = bank("retry-on=" + retryOn, "timeout-duration=20ms", "deadline=1m");

    assertFails(Reason.TIMED_OUT, () -> send(bank, "GET", "/hang"));
    assertThat(retries()).isEqualTo(retries);
  }

  @Test
  void aPostIsRepeatedOnlyWithOneKeyForAllAttemptsOrIfDeclaredIdempotent() {
    RestClient bank =
        bank(
            "endpoints.charge.route=POST /charges/{kind}",
            "endpoints.charge.idempotency-key=true",
            "endpoints.search.route=/search/*",
            "endpoints.search.idempotent=true",
            "endpoints.search.max-attempts=2");

    assertFails(Reason.FAILED, () -> send(bank, "POST", "/503"));
    assertFails(Reason.FAILED, () -> send(bank, "POST", "/search/503"));
    assertThat(sent("Idempotency-Key")).hasSize(1 + 2).containsOnlyNulls();
    received.clear();
    assertFails(Reason.FAILED, () -> send(bank, "POST", "/charges/503"));
    send(bank, "POST", "/charges/200");
    send(bank, "POST", "/charges/200", "Idempotency-Key", "order-17");

    List<String> keys = sent("Idempotency-Key");
    assertThat(keys).hasSize(5).doesNotContainNull().endsWith("order-17");
    assertThat(keys.subList(0, 3)).containsOnly(keys.getFirst()).doesNotContain(keys.get(3));
  }

  @Test
  void aKeyThatIsStillInUseIsRetriedAndOtherClientErrorsAreTheApplications() {
    RestClient bank = bank("idempotency-key=true");

    assertFails(Reason.FAILED, () -> send(bank, "POST", "/409", "Delay", "0"));
    assertThat(received).hasSize(3);
    RestClient simple =
        client(
            new SimpleClientHttpRequestFactory(),
            server.getAddress().getPort(),
            interceptors.to("bank"));
    assertThatExceptionOfType(HttpClientErrorException.Conflict.class)
        .isThrownBy(() -> send(simple, "GET", "/409"));
    assertThat(received).hasSize(4);
  }

  @Test
  void aRetryWaitsForRetryAfter() {
    RestClient bank = bank("max-attempts=2");
    long start = System.nanoTime();

    assertFails(Reason.FAILED, () -> send(bank, "GET", "/429", "Delay", "1"));
    assertThat(received).hasSize(2);
    assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofSeconds(1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"100 | 1", "Fri, 01 Jan 2100 00:00:00 GMT | 1", "soon | 3", "-5 | 3"})
  @Large
  void noRetryIsMadeIfRetryAfterIsBeyondTheDeadline(String delay, int requests) {
    RestClient bank = bank();

    assertFails(
        Reason.FAILED,
        () ->
            Deadlines.ofJvm()
                .limitCalls(
                    Duration.ofSeconds(90), () -> send(bank, "GET", "/503", "Delay", delay)));
    assertThat(received).hasSize(requests);
  }

  @Test
  void aCallSendsTheShorterOfItsTimeoutAndTheRemainingTime() {
    RestClient bank = bank("endpoints.slow.timeout-duration=10m");
    RestClient slow = client(JDK, server.getAddress().getPort(), interceptors.to("bank", "slow"));

    send(bank, "GET", "/200");
    send(slow, "GET", "/200");
    Deadlines.ofJvm().limitCalls(Duration.ofMinutes(3), () -> send(slow, "GET", "/200"));
    assertFails(
        Reason.REFUSED,
        () -> Deadlines.ofJvm().limitCalls(Duration.ZERO, () -> send(slow, "GET", "/200")));

    assertThat(sent(HttpCalls.TIMEOUT_HEADER))
        .map(millis -> Math.ceilDiv(Long.parseLong(millis), 60_000))
        .containsExactly(1L, 10L, 3L);
  }

  @Test
  void allEndpointsOfAServiceShareItsBulkhead() throws Exception {
    RestClient bank = bank("max-concurrent-calls=1", "endpoints.charge.route=/charges/*");
    CompletableFuture<Object> first =
        CompletableFuture.supplyAsync(() -> send(bank, "GET", "/hang"), server.getExecutor());
    hanging.acquire();

    assertFails(Reason.REFUSED, () -> send(bank, "GET", "/charges/200"));
    assertThatExceptionOfType(CallRefusedException.class)
        .isThrownBy(() -> policies.to("bank", "charge").idempotent(() -> 1));
    assertThat(meters.get("synod.limit.in.use").tag("name", "bank").gauge().value()).isEqualTo(1);
    resumed.release();
    first.get();
    send(bank, "GET", "/charges/200");
    assertThat(received).hasSize(2);
  }

  @Test
  void anEndpointMayHaveABulkheadOfItsOwn() {
    bank(
        "max-concurrent-calls=1",
        "endpoints.charge.max-concurrent-calls=1",
        "endpoints.quick.bulkhead-of=charge");
    Calls charge = policies.to("bank", "charge");

    assertThat(charge.once(() -> policies.to("bank").once(() -> "admitted"))).isEqualTo("admitted");
    assertThatExceptionOfType(CallRefusedException.class)
        .isThrownBy(() -> charge.once(() -> policies.to("bank", "quick").once(() -> "admitted")));
  }

  @Test
  void insideAnotherCallAttemptsDoNotMultiply() {
    RestClient bank = bank();

    assertThat(policies.to("bank").idempotent(() -> send(bank, "GET", "/503"), failure -> "none"))
        .isEqualTo("none");
    assertThat(received).hasSize(3);
  }

  static Stream<ClientHttpRequestFactory> factories() {
    return Stream.of(
        JDK, new HttpComponentsClientHttpRequestFactory(), new SimpleClientHttpRequestFactory());
  }

  /** The server stops within the body. On a slow machine, an attempt may end before it connects. */
  @ParameterizedTest
  @MethodSource("factories")
  @Large
  void aTimeoutEndsABlockedReadOfAPlatformThreadAndClosesTheConnection(
      ClientHttpRequestFactory factory) throws Exception {
    bank("timeout-duration=200ms", "max-attempts=1");
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
      RestClient bank = client(factory, silent.getLocalPort(), interceptors.to("bank"));
      CompletableFuture<Void> closed =
          CompletableFuture.runAsync(() -> stall(silent), server.getExecutor());

      while (hanging.availablePermits() == 0) {
        assertThatExceptionOfType(CallFailedException.class)
            .isThrownBy(() -> send(bank, "GET", "/"))
            .matches(failure -> failure.reason() != Reason.FAILED);
      }
      closed.get();
      assertThat(Thread.currentThread().isInterrupted()).isFalse();
    }
  }

  private void stall(ServerSocket listening) {
    try (Socket socket = listening.accept()) {
      hanging.release();
      if (socket.getInputStream().read() >= 0) {
        String head = "HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\npart";
        socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
        socket.getInputStream().readAllBytes();
      }
    } catch (IOException reset) {
      // A reset also shows that the client has closed the connection.
    }
  }

  @Test
  @Large
  void mistakesAreNamed() {
    bank("endpoints.charge.max-attempts=1");

    assertThatIllegalArgumentException()
        .isThrownBy(() -> interceptors.to("bank", "refund"))
        .withMessageContainingAll("synod.calls.bank.endpoints.refund", "charge");
    Consumer<String> refused =
        setting ->
            application(setting)
                .run(context ->
                    assertThat(context)
                        .getFailure()
                        .hasStackTraceContaining("synod.calls.bank." + setting.split("=", -1)[0]));
    refused.accept("endpoints.quick.bulkhead-of=charge");
    refused.accept("max-concurrent-calls=0");
    refused.accept("rate-limit=30");
    refused.accept("rate-limit=0/1s");
    refused.accept("rate-limit=5/2d");
    refused.accept("endpoints.charge.route=charges");
  }

  @Test
  void endpointsWithOneRouteFailTheStartup() {
    application("endpoints.a.route=POST /pay/{id}", "endpoints.b.route=POST /pay/{key}")
        .run(context ->
            assertThat(context)
                .getFailure()
                .hasStackTraceContaining("a.route and synod.calls.bank.endpoints.b.route match"));
  }
}
