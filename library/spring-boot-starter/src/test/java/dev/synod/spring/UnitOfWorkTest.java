package dev.synod.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.call.CallRefusedException;
import dev.synod.patterns.call.Calls;
import dev.synod.patterns.call.DeadlineExceededException;
import dev.synod.patterns.call.Deadlines;
import dev.synod.patterns.lease.Backoff;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.lock.DistributedLock;
import dev.synod.patterns.lock.LockHandle;
import dev.synod.patterns.lock.LockNotAcquiredException;
import dev.synod.patterns.saga.Saga;
import dev.synod.patterns.saga.SagaOptions;
import dev.synod.patterns.saga.SagaOutcome;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.task.TaskOptions;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.Tasks;
import dev.synod.spring.call.CallInterceptors;
import dev.synod.spring.call.CallPolicies;
import dev.synod.spring.idempotency.Idempotent;
import dev.synod.testing.Large;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody;

/**
 * Each feature that runs application code, around each way in which a call can end. The first
 * attempt of the work ends in that way, and the work is then retried against a healthy bank.
 */
@Timeout(300)
@Large
class UnitOfWorkTest {

  private static final HttpClient CLIENT = HttpClient.newHttpClient();
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Backoff AT_ONCE = new Backoff(Duration.ofMillis(1), Duration.ofMillis(1));
  private static final AtomicInteger IDS = new AtomicInteger();

  private static ConfigurableApplicationContext application;
  private static volatile Case current = new Case("response");

  record Order(String id) {}

  /** What the bank and its client see of one row of the table. */
  private static final class Case {
    final String id = "order-" + IDS.incrementAndGet();
    final String ending;
    final AtomicInteger runs = new AtomicInteger();
    final List<String> keys = new CopyOnWriteArrayList<>();
    final List<String> charged = new CopyOnWriteArrayList<>();
    final CompletableFuture<String> over = new CompletableFuture<>();

    Case(String ending) {
      this.ending = ending;
    }
  }

  /** The work that every feature runs: one charge. */
  static final class Payments {
    private final CallInterceptors interceptors;
    private final Calls legacy;

    Payments(CallInterceptors interceptors, CallPolicies policies) {
      this.interceptors = interceptors;
      this.legacy = policies.to("legacy");
    }

    String charge() {
      Case now = current;
      String ending = now.runs.incrementAndGet() == 1 ? now.ending : "response";
      if (!ending.equals("abandonment")) {
        return post(now, ending);
      }
      return legacy.once(() -> {
        try {
          return post(now, "timeout");
        } finally {
          now.over.join();
        }
      });
    }

    private String post(Case now, String ending) {
      return RestClient.builder()
          .requestInterceptor((request, body, next) -> {
            try {
              return next.execute(request, body);
            } finally {
              now.keys.add(request.getHeaders().getFirst("Idempotency-Key"));
            }
          })
          .requestInterceptor(interceptors.to("bank", ending))
          .build()
          .post()
          .uri(uri("/bank"))
          .header("Ending", ending)
          .body(Map.of("order", now.id, "cents", 100))
          .retrieve()
          .body(String.class);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  @Import({Payments.class, Endpoints.class})
  static class Shop {

    @Bean
    Tasks<Order> charges(TaskQueues queues, Payments payments) {
      Tasks<Order> charges = queues.of("charges", Order.class);
      charges.handle(TaskOptions.DEFAULT.withBackoff(AT_ONCE), (order, task) -> payments.charge());
      return charges;
    }

    @Bean
    Sagas<Order> checkouts(Leases leases, Payments payments) {
      Saga<Order> checkout =
          Saga.of("checkout", Order.class)
              .pivot(
                  "pay",
                  (order, key) -> {
                    payments.charge();
                    return order;
                  });
      return new Sagas<>(
          leases,
          new SagaOptions(MINUTE, Duration.ofDays(1), 10, AT_ONCE, true),
          checkout,
          List.of());
    }
  }

  @RestController
  static class Endpoints {
    private final Payments payments;
    private final Tasks<Order> charges;
    private final Sagas<Order> checkouts;
    private final DistributedLock locks;

    Endpoints(
        Payments payments, Tasks<Order> charges, Sagas<Order> checkouts, DistributedLock locks) {
      this.payments = payments;
      this.charges = charges;
      this.checkouts = checkouts;
      this.locks = locks;
    }

    @PostMapping("/bank")
    String bank(
        @RequestHeader("Ending") String ending, @RequestHeader("Idempotency-Key") String key) {
      if (ending.equals("timeout")) {
        return current.over.join();
      }
      if (ending.equals("conflict")) {
        throw new ResponseStatusException(HttpStatus.CONFLICT);
      }
      current.charged.add(key);
      return "charged";
    }

    @PostMapping("/request")
    String request() {
      return payments.charge();
    }

    @PostMapping("/callable")
    Callable<String> callable() {
      return payments::charge;
    }

    @PostMapping("/idempotent")
    @Idempotent
    String idempotent() {
      return payments.charge();
    }

    @PostMapping("/payments")
    @Idempotent(startsWithCall = true)
    String pay() {
      return payments.charge();
    }

    @PostMapping("/afterTask")
    @Idempotent(startsWithCall = true)
    String afterTask() {
      charges.after(Duration.ofDays(1)).add(current.id, new Order(current.id));
      return payments.charge();
    }

    @PostMapping("/loop")
    @Idempotent
    String loop() {
      try {
        return payments.charge();
      } catch (RuntimeException first) {
        return payments.charge();
      }
    }

    @PostMapping("/future")
    CompletableFuture<String> future() {
      long left = Deadlines.ofJvm().remaining().orElseThrow().toMillis();
      return new CompletableFuture<String>()
          .completeOnTimeout("late", left + 5, TimeUnit.MILLISECONDS);
    }

    @PostMapping("/stream")
    StreamingResponseBody stream() {
      return out -> out.write(Deadlines.ofJvm().remaining().isPresent() ? '1' : '0');
    }

    @PostMapping("/task")
    String task() throws InterruptedException {
      charges.add(current.id, new Order(current.id));
      return Await.finished(charges, current.id).state().name();
    }

    @PostMapping("/saga")
    String saga() throws InterruptedException {
      SagaOutcome<Order> outcome = checkouts.run(current.id, new Order(current.id));
      return outcome.getClass().getSimpleName();
    }

    @PostMapping("/lock")
    String lock() throws InterruptedException {
      return locks.executeWithLock(current.id, MINUTE, Duration.ZERO, held -> payments.charge());
    }

    @PostMapping("/minutes")
    Callable<Long> minutes() {
      return () -> Deadlines.ofJvm().remaining().orElseThrow().toMinutes() + 1;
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
                "spring.mvc.async.request-timeout=5m",
                "spring.datasource.url=" + Applications.newDatabase(),
                "synod.requests.limit=8",
                "synod.lock.purpose=efficiency",
                "synod.requests.deadline=10m",
                "synod.requests.endpoints.future.route=/future",
                "synod.requests.endpoints.future.deadline=500ms",
                "synod.requests.excluded-paths=/bank",
                "synod.calls.bank.idempotency-key=true",
                "synod.calls.bank.max-attempts=1",
                "synod.calls.bank.endpoints.response.timeout-duration=5m",
                "synod.calls.bank.endpoints.conflict.timeout-duration=5m",
                "synod.calls.bank.endpoints.timeout.timeout-duration=50ms",
                "synod.calls.bank.endpoints.rejection.timeout-duration=5m",
                "synod.calls.bank.endpoints.rejection.max-concurrent-calls=1",
                "synod.calls.legacy.timeout-duration=50ms",
                "synod.calls.legacy.in-own-threads=true",
                "synod.calls.legacy.client-retries-disabled=true",
                "synod.calls.legacy.max-concurrent-calls=1")
            .run();
  }

  @AfterAll
  static void stop() {
    application.close();
    CLIENT.shutdownNow();
  }

  private static URI uri(String path) {
    String port = application.getEnvironment().getProperty("local.server.port");
    return URI.create("http://127.0.0.1:" + port + path);
  }

  private static HttpResponse<String> post(String path) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(uri(path))
            .header("Idempotency-Key", current.id)
            .POST(HttpRequest.BodyPublishers.noBody())
            .build();
    return CLIENT.send(request, HttpResponse.BodyHandlers.ofString());
  }

  /** The endpoints "payments" and "afterTask" declare that they start with a call. */
  @ParameterizedTest(name = "{0}, {1}: status {2}, then {3}; charges: {4}; keys: {5}")
  @CsvSource({
    "request,    response,    200, 200, 2, 2",
    "request,    timeout,     504, 200, 1, 2",
    "request,    rejection,   503, 200, 1, 2",
    "request,    abandonment, 504, 200, 1, 2",
    "callable,   response,    200, 200, 2, 2",
    "callable,   timeout,     504, 200, 1, 2",
    "callable,   rejection,   503, 200, 1, 2",
    "callable,   abandonment, 504, 200, 1, 2",
    "lock,       response,    200, 200, 2, 2",
    "lock,       timeout,     504, 200, 1, 2",
    "lock,       rejection,   503, 200, 1, 2",
    "lock,       abandonment, 504, 200, 1, 2",
    "idempotent, response,    200, 200, 1, 1",
    "idempotent, timeout,     504, 409, 0, 1",
    "idempotent, rejection,   503, 409, 0, 1",
    "idempotent, abandonment, 504, 409, 0, 1",
    "payments,   response,    200, 200, 1, 1",
    "payments,   timeout,     504, 409, 0, 1",
    "payments,   rejection,   503, 200, 1, 1",
    "payments,   abandonment, 504, 409, 0, 1",
    "afterTask,  rejection,   503, 409, 0, 1",
    "loop,       timeout,     200, 200, 1, 1",
    "loop,       conflict,    200, 200, 1, 1",
    "task,       response,    200, 200, 1, 1",
    "task,       timeout,     200, 200, 1, 1",
    "task,       rejection,   200, 200, 1, 1",
    "task,       abandonment, 200, 200, 1, 1",
    "saga,       response,    200, 200, 1, 1",
    "saga,       timeout,     200, 200, 1, 1",
    "saga,       rejection,   200, 200, 1, 1",
    "saga,       abandonment, 200, 200, 1, 1"
  })
  void workThatIsRetried(String feature, String ending, int first, int retry, int charges, int keys)
      throws Exception {
    Case now = new Case(ending);
    current = now;
    CallPolicies policies = application.getBean(CallPolicies.class);
    CompletableFuture<String> occupant = occupy(policies.to("bank", "rejection"), now);
    try {
      assertThat(post("/" + feature).statusCode()).isEqualTo(first);
      HttpResponse<String> retried = post("/" + feature);
      assertThat(retried.statusCode()).isEqualTo(retry);
      assertThat(retried.body()).containsPattern("(?i)charged|completed|awaiting reconciliation");
      assertThat(isFull(policies.to("legacy"))).isEqualTo(ending.equals("abandonment"));
    } finally {
      now.over.complete("late");
      occupant.join();
      Await.until(() -> !isFull(policies.to("legacy")));
    }

    assertThat(now.charged).hasSize(charges).isSubsetOf(now.keys);
    assertThat(now.keys).hasSize(now.runs.get());
    assertThat(now.keys.stream().distinct()).hasSize(keys);
  }

  /** Holds the only permit of a bulkhead until the case is over. */
  private static CompletableFuture<String> occupy(Calls calls, Case now) {
    CompletableFuture<String> admitted = new CompletableFuture<>();
    CompletableFuture<String> ended =
        calls
            .async()
            .idempotent(() -> {
              admitted.complete("admitted");
              return now.over;
            });
    admitted.join();
    return ended;
  }

  private static boolean isFull(Calls calls) {
    try {
      return calls.once(() -> false);
    } catch (CallRefusedException rejected) {
      return true;
    } catch (DeadlineExceededException admittedButSlow) {
      return false;
    }
  }

  /** The first release can be that of another test. */
  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void aSecondDeclaredReleaseIsNotLogged(CapturedOutput output) throws Exception {
    workThatIsRetried("payments", "rejection", 503, 200, 1, 1);
    int logged = output.getOut().length();

    workThatIsRetried("payments", "rejection", 503, 200, 1, 1);

    assertThat(output.getOut().substring(logged)).doesNotContain("declares startsWithCall");
  }

  @Test
  void theDeadlineFollowsACallableToItsThreadButNotIntoAStream() throws Exception {
    assertThat(post("/minutes").body()).isEqualTo("10");
    assertThat(post("/stream").body()).isEqualTo("0");
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void aFutureThatOutlastsTheDeadlineIsReported(CapturedOutput output) throws Exception {
    assertThat(post("/future").body()).isEqualTo("late");
    assertThat(output.getOut()).containsOnlyOnce("does not reach the threads of a future");
  }

  @Test
  void theDeadlineEndsTheWaitForALock() throws Exception {
    DistributedLock locks = application.getBean(DistributedLock.class);
    Duration day = Duration.ofDays(1);
    try (var held = CompletableFuture.supplyAsync(() -> acquire(locks)).join()) {
      assertThatThrownBy(() ->
              Deadlines.ofJvm()
                  .limitCalls(
                      Duration.ofMillis(50),
                      () -> locks.executeWithLock("busy", MINUTE, day, lock -> 0)))
          .isInstanceOf(LockNotAcquiredException.class)
          .hasMessageContaining("deadline");
    }
  }

  private static LockHandle acquire(DistributedLock locks) {
    try {
      return locks.acquire("busy", Duration.ofHours(1), Duration.ZERO).orElseThrow();
    } catch (InterruptedException interrupted) {
      throw new IllegalStateException(interrupted);
    }
  }
}
