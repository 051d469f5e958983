package dev.synod.spring.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.call.Deadlines;
import dev.synod.patterns.call.HttpCalls;
import dev.synod.spring.Applications;
import dev.synod.spring.Await;
import dev.synod.spring.call.CallInterceptors;
import dev.synod.testing.Large;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.SQLTransientConnectionException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.runner.ReactiveWebApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/** A real Tomcat that handles two requests at once and queues one. */
@Timeout(300)
@ExtendWith(OutputCaptureExtension.class)
@Large
class RequestFilterTest {

  private static final HttpClient CLIENT = HttpClient.newHttpClient();
  private static final Semaphore ENTERED = new Semaphore(0);
  private static final Semaphore RESUMED = new Semaphore(0);
  private static final AtomicInteger FAILED = new AtomicInteger();

  private static ConfigurableApplicationContext application;

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  @Import(Endpoints.class)
  static class Shop {}

  @RestController
  static class Endpoints {
    private final RestClient self;

    Endpoints(RestClient.Builder builder, CallInterceptors interceptors) {
      self = builder.requestInterceptor(interceptors.to("self")).build();
    }

    @RequestMapping({"/hold", "/flood/hold"})
    String hold() throws InterruptedException {
      ENTERED.release();
      RESUMED.acquire();
      return "done";
    }

    @RequestMapping({"/later", "/flood/later"})
    CompletableFuture<String> later(@RequestParam("fail") boolean fail) {
      return CompletableFuture.supplyAsync(
          () -> {
            RESUMED.acquireUninterruptibly();
            return fail ? database() : "done";
          },
          work -> Thread.ofVirtual().start(work));
    }

    @RequestMapping({"/minutes/**", "/stream"})
    String minutes() {
      return Deadlines.ofJvm().remaining().map(left -> "" + (left.toMinutes() + 1)).orElse("none");
    }

    @RequestMapping("/overrun")
    String overrun() throws InterruptedException {
      long left = Deadlines.ofJvm().remaining().orElseThrow().toMillis();
      assertThat(RESUMED.tryAcquire(left + 100, TimeUnit.MILLISECONDS)).isFalse();
      return call("/database");
    }

    @RequestMapping("/call")
    String call(@RequestParam("path") String path) {
      return String.valueOf(self.get().uri(uri(path)).retrieve().body(String.class));
    }

    @RequestMapping("/database")
    String database() {
      FAILED.incrementAndGet();
      throw new CannotGetJdbcConnectionException("pool", new SQLTransientConnectionException());
    }

    @RequestMapping({"/bug", "/flood/bug"})
    String bug() {
      throw new IllegalStateException("a bug");
    }
  }

  @BeforeAll
  static void start() {
    application =
        new SpringApplicationBuilder(Shop.class)
            .properties(
                "server.port=0",
                "server.address=127.0.0.1",
                "server.shutdown=immediate",
                "server.tomcat.threads.max=13",
                "spring.mvc.async.request-timeout=5m",
                "spring.datasource.url=" + Applications.newDatabase(),
                "synod.calls.self.timeout-duration=7m",
                "synod.calls.self.retry-on=own-failures",
                "synod.requests.limit=2",
                "synod.requests.queue=1",
                "synod.requests.deadline=10m",
                "synod.requests.accept-deadline=true",
                "synod.requests.excluded-paths=/stream",
                "synod.requests.endpoints.flood.route=/flood/*",
                "synod.requests.endpoints.flood.deadline=10m",
                "synod.requests.endpoints.flood.limit=1",
                "synod.requests.endpoints.any.route=/minutes/{id}",
                "synod.requests.endpoints.any.deadline=20m",
                "synod.requests.endpoints.new.route=POST /minutes/new",
                "synod.requests.endpoints.new.deadline=5m")
            .run();
  }

  @AfterAll
  static void stop() {
    application.close();
    CLIENT.shutdownNow();
  }

  @AfterEach
  void everyPermitIsReturned() throws InterruptedException {
    awaitGauge("synod.limit.in.use", 0);
    ENTERED.drainPermits();
    FAILED.set(0);
  }

  private static URI uri(String path) {
    String port = application.getEnvironment().getProperty("local.server.port");
    return URI.create("http://127.0.0.1:" + port + path);
  }

  private static CompletableFuture<HttpResponse<String>> send(
      String method, String path, String timeout) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(uri(path)).method(method, HttpRequest.BodyPublishers.noBody());
    if (!timeout.isEmpty()) {
      request.header(HttpCalls.TIMEOUT_HEADER, timeout);
    }
    return CLIENT.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  private static CompletableFuture<HttpResponse<String>> get(String path) {
    return send("GET", path, "");
  }

  private static void awaitGauge(String name, int value) throws InterruptedException {
    MeterRegistry meters = application.getBean(MeterRegistry.class);
    Await.until(() -> meters.get(name).tag("name", "synod.requests").gauge().value() == value);
  }

  private static double failed(String reason) {
    MeterRegistry meters = application.getBean(MeterRegistry.class);
    return meters.get("synod.requests.failed").tag("reason", reason).counter().count();
  }

  private static void assertPassedOn(int status, HttpResponse<String> response) {
    assertThat(response.statusCode()).isEqualTo(status);
    assertThat(response.headers().firstValue(HttpCalls.SHOULD_RETRY_HEADER)).hasValue("false");
    assertThat(response.body()).contains("\"status\":" + status);
  }

  @Test
  void beyondTheQueueRequestsAreRejectedButProbesAreNot() throws Exception {
    double before = failed("rejected");
    var held = CompletableFuture.allOf(get("/hold?first"), get("/hold?second"));
    ENTERED.acquire(2);
    var queued = get("/minutes");
    awaitGauge("synod.limit.waiting", 1);

    HttpResponse<String> rejected = get("/minutes").get();
    assertThat(rejected.statusCode()).isEqualTo(503);
    assertThat(rejected.headers().firstValue("Retry-After")).hasValue("1");
    assertThat(rejected.headers().firstValue(HttpCalls.SHOULD_RETRY_HEADER)).isEmpty();
    assertThat(send("GET", "/minutes", "60000").get().headers().firstValue("Retry-After"))
        .hasValue("0");
    assertThat(get("/actuator/../minutes").get().statusCode()).isEqualTo(503);
    assertThat(get("/actuator/health").get().statusCode()).isEqualTo(200);
    assertThat(get("/stream").get().body()).isEqualTo("none");
    assertThat(failed("rejected")).isEqualTo(before + 3);

    RESUMED.release(2);
    held.get();
    assertThat(queued.get().statusCode()).isEqualTo(200);
  }

  @ParameterizedTest
  @CsvSource({"/flood/hold", "/flood/later?fail=false"})
  void theExcessOfALimitedRouteIsRejectedWhileOthersAreServed(String path) throws Exception {
    var held = get(path);
    Await.until(RESUMED::hasQueuedThreads);

    HttpResponse<String> rejected = get("/flood/bug").get();
    assertThat(rejected.statusCode()).isEqualTo(503);
    assertThat(rejected.headers().firstValue("Retry-After")).hasValue("1");
    assertThat(get("/minutes").get().statusCode()).isEqualTo(200);

    RESUMED.release();
    assertThat(held.get().statusCode()).isEqualTo(200);
    // The place is returned shortly after the response, and also after an exception.
    Await.until(() -> get("/flood/bug").join().statusCode() == 500);
    assertThat(get("/flood/bug").get().statusCode()).isEqualTo(500);
  }

  @Test
  void aRequestThatExpiresInTheQueueIsDropped() throws Exception {
    var held = CompletableFuture.allOf(get("/hold?first"), get("/hold?second"));
    ENTERED.acquire(2);
    double before = failed("expired");

    assertPassedOn(504, send("GET", "/database", "20").get());
    RESUMED.release(2);
    held.get();
    assertThat(FAILED).hasValue(0);
    assertThat(failed("expired")).isEqualTo(before + 1);
  }

  @ParameterizedTest
  @CsvSource({"false, 200", "true, 503"})
  void anAsynchronousRequestCountsUntilItCompletes(boolean fail, int status) throws Exception {
    var later = get("/later?fail=" + fail);
    Await.until(RESUMED::hasQueuedThreads);
    get("/minutes").get();
    awaitGauge("synod.limit.in.use", 1);

    RESUMED.release();
    assertThat(later.get().statusCode()).isEqualTo(status);
  }

  @ParameterizedTest
  @CsvSource({
    "GET,  /minutes,             '',                    10",
    "GET,  /minutes/new,         '',                    20",
    "POST, /minutes/new,         '',                    5",
    "GET,  /minutes,             120000,                2",
    "GET,  /minutes,             999999999999999999,    10",
    "GET,  /minutes,             99999999999999999999,  10",
    "GET,  /minutes,             0,                     10",
    "GET,  /minutes,             -1,                    10",
    "GET,  /minutes,             soon,                  10",
    "GET,  /call?path=/minutes,  '',                    7",
    "GET,  /call?path=/minutes,  180000,                3"
  })
  void theDeadlineIsThatOfTheRouteUnlessTheCallerHasLessTime(
      String method, String path, String header, String minutes) throws Exception {
    assertThat(send(method, path, header).get().body()).isEqualTo(minutes);
  }

  @Test
  void byDefaultACallerCannotShortenTheDeadline() {
    servlet("deadline=1s")
        .run(context ->
            assertThat(new RequestRoutes(context.getBean(RequestProperties.class)).ofCaller("1"))
                .isNull());
  }

  @Test
  void afterTheDeadlineNoCallIsMadeButTheThreadIsNotInterrupted() throws Exception {
    assertPassedOn(504, send("GET", "/overrun", "100").get());
    assertThat(FAILED).hasValue(0);
  }

  @Test
  void aFailureIsPassedOnThroughTwoLayersWithoutARetry() throws Exception {
    assertPassedOn(503, get("/database").get());
    assertPassedOn(502, get("/call?path=/database").get());
    assertThat(FAILED).hasValue(2);
    assertThat(get("/bug").get().statusCode()).isEqualTo(500);
  }

  private static WebApplicationContextRunner servlet(String settings) {
    return new WebApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(RequestAutoConfiguration.class))
        .withPropertyValues(
            settings.isEmpty()
                ? new String[0]
                : settings.replaceAll("(^|;)", "$1synod.requests.").split(";", -1));
  }

  @Test
  void thereIsNoFilterUnlessAPropertyIsSet() {
    servlet("").run(context -> assertThat(context).doesNotHaveBean("synodRequestFilter"));
    servlet("deadline=1s").run(context -> assertThat(context).hasBean("synodRequestFilter"));
  }

  @ParameterizedTest
  @CsvSource({
    "limit=0,                                     a limit of 0",
    "queue=5,                                     no effect without a limit",
    "deadline=0,                                  synod.requests.deadline is",
    "retry-after=-1s,                             is negative",
    "excluded-paths=/a/{b:(},                     is not a route",
    "endpoints.a.deadline=1s,                     needs both",
    "endpoints.a.deadline=1s;endpoints.a.route=/a;endpoints.a.limit=0, a.limit is 0",
    "endpoints.a.deadline=1s;endpoints.a.route=a, is not a route",
    "endpoints.a.deadline=1s;endpoints.a.route=/*;"
        + "endpoints.b.deadline=2s;endpoints.b.route=/{id}, match the same requests"
  })
  void aMistakeFailsTheStartup(String settings, String message) {
    servlet(settings)
        .run(context -> assertThat(context).getFailure().hasStackTraceContaining(message));
  }

  @Test
  void webFluxFailsTheStartup() {
    new ReactiveWebApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(RequestAutoConfiguration.class))
        .withPropertyValues("synod.requests.limit=1")
        .run(context -> assertThat(context).getFailure().hasStackTraceContaining("uses WebFlux"));
  }

  @Test
  void tooFewThreadsOfTomcatAreReportedUnlessTheyAreVirtual(CapturedOutput output) {
    servlet("limit=150;queue=50")
        .withPropertyValues("spring.threads.virtual.enabled=true")
        .run(context -> assertThat(output).doesNotContain("Tomcat has only"));
    servlet("limit=150;queue=50")
        .run(context -> assertThat(output).contains("Tomcat has only 200 threads", "least 210"));
  }
}
