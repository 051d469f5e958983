package dev.synod.spring.idempotency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.idempotency.Idempotency;
import dev.synod.patterns.idempotency.IdempotencyScope;
import dev.synod.patterns.idempotency.http.IdempotentHttp;
import dev.synod.spring.idempotency.Hotel.Desk;
import dev.synod.spring.idempotency.Hotel.Guest;
import dev.synod.spring.idempotency.Hotel.Guests;
import dev.synod.testing.Integration;
import jakarta.servlet.http.HttpServletResponse;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.orm.jpa.support.OpenEntityManagerInViewFilter;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;
import org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Endpoints with JPA, open-in-view and a tenant header, on PostgreSQL. */
@Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Integration
class EndpointTransactionsTest {

  private static ConfigurableApplicationContext application;
  private static HttpClient client;

  private static final CountDownLatch BOTH_CHECKED = new CountDownLatch(2);
  private static final Map<String, AtomicInteger> RUNS = new ConcurrentHashMap<>();

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  @Import({Hotel.Database.class, Hotel.Jpa.class, Api.class, RepeatableApi.class})
  static class Application {

    @Bean
    OpenEntityManagerInViewFilter openInView() {
      return new OpenEntityManagerInViewFilter();
    }

    @Bean
    IdempotencyScopeResolver tenants() {
      return call -> call.header("X-Tenant").orElse("");
    }
  }

  private static int run(String name) {
    return RUNS.computeIfAbsent(name, unknown -> new AtomicInteger()).incrementAndGet();
  }

  @RestController
  @Transactional(isolation = Isolation.REPEATABLE_READ, timeout = 77)
  static class RepeatableApi {

    @Autowired Desk desk;
    @Autowired DataSource database;

    @Idempotent(inTransaction = true)
    @PostMapping("/level/of-class")
    public String ofClass() {
      return desk.level();
    }

    @Idempotent(inTransaction = true)
    @PostMapping("/timeout")
    public boolean timeout() {
      return TransactionSynchronizationManager.getResource(database)
              instanceof ConnectionHolder holder
          && holder.hasTimeout()
          && holder.getTimeToLiveInSeconds() <= 77;
    }

    @Idempotent(inTransaction = true)
    @Transactional(isolation = Isolation.SERIALIZABLE, transactionManager = "transactionManager")
    @PostMapping("/level/of-method")
    public String ofMethod() {
      return desk.level();
    }
  }

  @RestController
  static class Api {

    @Autowired Desk desk;
    @Autowired Guests guests;

    @Idempotent(inTransaction = true)
    @PostMapping("/level/default")
    String level() {
      return desk.level();
    }

    @Idempotent(inTransaction = true)
    @PostMapping("/race")
    String race(@RequestBody String room) {
      return desk.bookIfFree(
          room,
          () -> {
            BOTH_CHECKED.countDown();
            try {
              BOTH_CHECKED.await();
            } catch (InterruptedException interrupt) {
              throw new IllegalStateException(interrupt);
            }
          });
    }

    /** Hides the exception by which the first attempt is stopped. */
    @Idempotent(inTransaction = true, required = false)
    @PostMapping("/book")
    String book(@RequestBody String room, HttpServletResponse response) {
      response.addHeader("X-Run", "" + run("book"));
      try {
        return desk.bookIfFree(room, () -> {});
      } catch (RuntimeException hidden) {
        return "hidden";
      }
    }

    @Idempotent(inTransaction = true)
    @PostMapping("/conflict/{atCommit}/{failures}")
    ResponseEntity<String> conflict(
        @PathVariable boolean atCommit, @PathVariable int failures, @RequestBody String room) {
      desk.book(room);
      if (run(room) <= failures) {
        desk.failToSerialize(atCommit);
      }
      return ResponseEntity.created(URI.create("/rooms/1")).body("booked");
    }

    @Idempotent(inTransaction = true, required = false)
    @PostMapping("/length")
    String length(@RequestBody String text) {
      return text.length() + " " + desk.bookIfFree("106", () -> {});
    }

    @Idempotent(inTransaction = true)
    @PostMapping("/version/read")
    long version(@RequestBody String id) {
      return guests.extend(id).version;
    }

    @Idempotent(inTransaction = true)
    @PostMapping("/version/serialized")
    Guest guest(@RequestBody String id) {
      Guest guest = guests.find(id);
      guest.nights++;
      return guest;
    }

    @Idempotent(inTransaction = true)
    @PostMapping("/guests")
    String add(@RequestBody String id) {
      guests.add(id);
      return "added";
    }

    @ExceptionHandler
    ResponseEntity<String> exists(DataIntegrityViolationException violation) {
      return ResponseEntity.status(409).body("exists");
    }

    @Idempotent(inTransaction = true)
    @PostMapping("/separately")
    String separately(@RequestBody String room) {
      desk.book(room);
      desk.bookSeparately(room + " audit");
      if (run(room) == 1) {
        throw new IllegalArgumentException("once");
      }
      return "booked";
    }

    @Idempotent(inTransaction = true)
    @PostMapping("/rollback-only/{status}")
    ResponseEntity<String> rollbackOnly(@PathVariable int status, @RequestBody String room) {
      desk.book(room);
      desk.markRollbackOnly();
      return ResponseEntity.status(status).body("run " + run(room));
    }

    @Idempotent
    @PostMapping("/hidden/{kind}")
    Object hidden(@PathVariable String kind) {
      return switch (kind) {
        case "mono" -> Mono.error(new IllegalStateException("card declined"));
        case "flux" -> Flux.just("a", "b");
        case "future" -> CompletableFuture.completedFuture("paid");
        case "emitter" -> new SseEmitter();
        default -> (StreamingResponseBody) out -> out.write(1);
      };
    }

    @Idempotent
    @PostMapping("/hidden/entity")
    ResponseEntity<?> hiddenInEntity() {
      return ResponseEntity.ok((StreamingResponseBody) out -> out.write(1));
    }

    @Idempotent
    @PostMapping("/invoices")
    String invoice() {
      return "invoice " + run("invoice");
    }

    @Idempotent(name = "pay")
    @PostMapping({"/pay", "/v2/pay"})
    String pay() {
      return "paid";
    }
  }

  @BeforeAll
  static void start() {
    application =
        new SpringApplication(Application.class)
            .run(
                "--server.port=0",
                "--server.address=127.0.0.1",
                "--logging.level.org.apache.catalina=off");
    client = HttpClient.newHttpClient();
  }

  @AfterAll
  static void stop() {
    client.close();
    application.close();
  }

  private static CompletableFuture<HttpResponse<String>> send(
      String path, String key, String body, String... headers) {
    int port = ((WebServerApplicationContext) application).getWebServer().getPort();
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
            .header("Content-Type", "text/plain")
            .POST(HttpRequest.BodyPublishers.ofString(body));
    if (!key.isEmpty()) {
      request.header("Idempotency-Key", key);
    }
    if (headers.length > 0) {
      request.headers(headers);
    }
    return client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  private static String post(String path, String key, String body, String... headers) {
    return summary(send(path, key, body, headers).join());
  }

  private static String summary(HttpResponse<String> response) {
    boolean replayed = response.headers().firstValue("Idempotent-Replayed").isPresent();
    return response.statusCode() + " " + response.body() + (replayed ? " (replayed)" : "");
  }

  private static int bookings(String room) {
    return Hotel.bookings(application.getBean(DataSource.class), room);
  }

  @ParameterizedTest
  @CsvSource({"default,read committed", "of-class,repeatable read", "of-method,serializable"})
  void theDeclaredIsolationLevelApplies(String path, String level) {
    assertThat(post("/level/" + path, "k", "")).isEqualTo("200 " + level);
    assertThat(post("/level/" + path, "k", "")).isEqualTo("200 " + level + " (replayed)");
  }

  @Test
  void theDeclaredTimeoutApplies() {
    assertThat(post("/timeout", "k", "")).isEqualTo("200 true");
  }

  @Test
  void aSerializableServiceBooksARoomOnce() {
    CompletableFuture<HttpResponse<String>> one = send("/race", "x", "101");
    CompletableFuture<HttpResponse<String>> other = send("/race", "y", "101");

    assertThat(List.of(summary(one.join()), summary(other.join())))
        .containsExactlyInAnyOrder("200 booked serializable", "200 taken serializable");
    assertThat(bookings("101")).isOne();
  }

  @Test
  void theLevelOfAServiceIsLearnedOnceAndTheFirstAttemptLeavesNoTrace() {
    HttpResponse<String> first = send("/book", "", "102").join();
    HttpResponse<String> second = send("/book", "k", "103").join();

    assertThat(summary(first)).isEqualTo("200 booked serializable");
    assertThat(first.headers().allValues("X-Run")).containsExactly("2");
    assertThat(second.headers().allValues("X-Run")).containsExactly("3");
    assertThat(bookings("102")).isOne();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSerializationFailureIsRetriedAndNeverStoredAsASuccess(boolean atCommit) {
    String path = "/conflict/" + atCommit + "/11";
    String room = "conflict " + atCommit;
    HttpResponse<String> exhausted = send(path, room, room).join();
    assertThat(exhausted.statusCode()).isEqualTo(500);
    assertThat(exhausted.headers().firstValue("Location")).isEmpty();
    assertThat(bookings(room)).isZero();

    assertThat(post(path, room, room)).isEqualTo("201 booked");
    assertThat(post(path, room, room)).isEqualTo("201 booked (replayed)");
    assertThat(bookings(room)).isOne();
  }

  @Test
  void aLargeBodyWithoutAKeyIsNeverReadTwiceInPart() {
    String text = "x".repeat(1_500_000);
    assertThat(post("/length", "", text)).startsWith("500");
    assertThat(post("/length", "", text)).isEqualTo("200 1500000 booked serializable");
  }

  @Test
  void theResponseHasTheVersionThatIsCommitted() {
    application.getBean(Guests.class).add("ada");
    assertThat(post("/version/read", "a", "ada")).isEqualTo("200 1");
    assertThat(post("/version/read", "a", "ada")).isEqualTo("200 1 (replayed)");
    assertThat(post("/version/serialized", "b", "ada")).contains("\"version\":2");
  }

  @Test
  void aConstraintViolationReachesTheExceptionHandlerAndIsNotStored() {
    assertThat(post("/guests", "a", "bob")).isEqualTo("200 added");
    assertThat(post("/guests", "b", "bob")).isEqualTo("409 exists");
    assertThat(post("/guests", "b", "bob")).isEqualTo("409 exists");
  }

  @Test
  void requiresNewInsideCommitsOnItsOwn() {
    assertThat(post("/separately", "k", "104")).startsWith("500");
    assertThat(post("/separately", "k", "104")).isEqualTo("200 booked");
    assertThat(post("/separately", "k", "104")).isEqualTo("200 booked (replayed)");
    assertThat(bookings("104")).isOne();
    assertThat(bookings("104 audit")).isEqualTo(2);
  }

  @Test
  void rollbackOnlyStoresNothingAndNeverReportsSuccess() {
    assertThat(post("/rollback-only/200", "a", "105")).startsWith("500");
    assertThat(post("/rollback-only/422", "a", "105")).isEqualTo("422 run 2");
    assertThat(post("/rollback-only/422", "a", "105")).isEqualTo("422 run 3");
    assertThat(bookings("105")).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"mono", "flux", "future", "emitter", "stream", "entity"})
  void anUndeclaredAsynchronousResponseFailsAndStaysUnresolved(String kind) {
    assertThat(post("/hidden/" + kind, kind, "")).startsWith("500");
    assertThat(post("/hidden/" + kind, kind, "")).startsWith("409").contains("is not known");
  }

  @Test
  void tenantsWithTheSameKeyGetTheirOwnResponses() {
    assertThat(post("/invoices", "k", "", "X-Tenant", "acme")).isEqualTo("200 invoice 1");
    assertThat(post("/invoices", "k", "", "X-Tenant", "globex")).isEqualTo("200 invoice 2");
    assertThat(post("/invoices", "k", "", "X-Tenant", "acme"))
        .isEqualTo("200 invoice 1 (replayed)");
  }

  @Test
  void withoutATenantTheKeysOfEarlierReleasesStayInForce() throws InterruptedException {
    var request =
        IdempotentHttp.request(
            "POST",
            "/invoices",
            Map.of("Idempotency-Key", List.of("old"), "Content-Type", List.of("text/plain")),
            new byte[0]);
    new IdempotentHttp(
            application.getBean(Idempotency.class),
            application.getBean(IdempotencyProperties.class).http())
        .handle(
            new IdempotencyScope("", "POST /invoices"),
            request,
            (same, context) -> IdempotentHttp.response(200, "text/plain", "old"));
    assertThat(post("/invoices", "old", "")).isEqualTo("200 old (replayed)");
  }

  @Test
  void aNameIsOneScopeForAllMappings() {
    assertThat(post("/pay", "k", "")).isEqualTo("200 paid");
    assertThat(post("/v2/pay", "k", "")).startsWith("422");
  }
}
