package dev.synod.spring.operation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.election.LeaderWork;
import dev.synod.patterns.idempotency.Idempotency;
import dev.synod.patterns.idempotency.IdempotencyKey;
import dev.synod.patterns.idempotency.IdempotencyScope;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.lock.DistributedLock;
import dev.synod.patterns.saga.Saga;
import dev.synod.patterns.saga.SagaOptions;
import dev.synod.patterns.saga.SagaOutcome;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.saga.StepRefusedException;
import dev.synod.spring.Applications;
import dev.synod.spring.idempotency.Idempotent;
import dev.synod.spring.job.OnOneInstance;
import dev.synod.testing.Essential;
import dev.synod.testing.Large;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.http.ResponseEntity;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A shop with a saga that waits for somebody, and an operator who decides over HTTP. */
@Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Large
@Essential
class OperationsEndpointTest {

  private static final String ALLOWED = "management.endpoint.synod.access=unrestricted";
  private static final String NO_ROLE = "synod.operations.skip-role-check=true";
  private static final String JSON = "application/json";

  private final HttpClient client = HttpClient.newHttpClient();
  private ConfigurableApplicationContext shop;

  record Order(String item) {}

  static class Reports {
    @Scheduled(cron = "0 0 2 * * *")
    @OnOneInstance(name = "report")
    void write() {}
  }

  @RestController
  static class Payments {
    private final AtomicInteger runs = new AtomicInteger();

    @Idempotent
    @PostMapping("/payments")
    ResponseEntity<String> pay() {
      runs.incrementAndGet();
      return ResponseEntity.internalServerError().body("the bank timed out");
    }
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Shop {

    private final AtomicBoolean paper = new AtomicBoolean();
    private final BlockingQueue<AuditApplicationEvent> audited = new LinkedBlockingQueue<>();

    @Bean
    Sagas<Order> checkouts(Leases leases, SagaOptions options) {
      Saga<Order> saga =
          Saga.of("checkout", Order.class)
              .step("reserve", (order, key) -> order, (order, key) -> {})
              .then("letter", (order, key) -> print(order));
      return new Sagas<>(leases, options, saga, List.of());
    }

    private Order print(Order order) throws StepRefusedException {
      if (!paper.get()) {
        throw new StepRefusedException("no paper");
      }
      return order;
    }

    @Bean
    LeaderWork dispatcher(CountDownLatch leading) {
      return term -> {
        leading.countDown();
        new CountDownLatch(1).await();
      };
    }

    @Bean
    CountDownLatch leading() {
      return new CountDownLatch(1);
    }

    @Bean
    Reports reports() {
      return new Reports();
    }

    @Bean
    Payments payments() {
      return new Payments();
    }

    @EventListener
    void note(AuditApplicationEvent event) {
      audited.add(event);
    }
  }

  private void start(String... settings) {
    SpringApplication application = new SpringApplication(Shop.class);
    application.setDefaultProperties(
        Map.of(
            "server.port", "0",
            "spring.datasource.url", Applications.newDatabase(),
            "management.endpoints.web.exposure.include", "*",
            "synod.saga.attempts", "1",
            "synod.saga.recover-every", "50ms"));
    shop =
        application.run(
            java.util.Arrays.stream(settings).map(each -> "--" + each).toArray(String[]::new));
  }

  @AfterEach
  void stop() {
    shop.close();
  }

  private URI address(String path) {
    int port = ((WebServerApplicationContext) shop).getWebServer().getPort();
    return URI.create("http://localhost:%d/actuator/%s".formatted(port, path));
  }

  private HttpResponse<String> get(String path) throws IOException, InterruptedException {
    return client.send(
        HttpRequest.newBuilder(address(path)).build(),
        BodyHandlers.ofString(StandardCharsets.UTF_8));
  }

  private HttpResponse<String> decide(String action, JsonNode about, String because)
      throws IOException, InterruptedException {
    String body =
        JsonMapper.shared()
            .writeValueAsString(
                Map.of(
                    "action",
                    action,
                    "key",
                    about.get("key").asString(),
                    "token",
                    about.get("token").asString(),
                    "because",
                    because));
    return client.send(
        HttpRequest.newBuilder(address("synod"))
            .header("Content-Type", JSON)
            .header("Accept", JSON)
            .POST(BodyPublishers.ofString(body))
            .build(),
        BodyHandlers.ofString(StandardCharsets.UTF_8));
  }

  private JsonNode overview() throws IOException, InterruptedException {
    return JsonMapper.shared().readTree(get("synod").body());
  }

  @SuppressWarnings("unchecked") // the only bean of this type
  private SagaOutcome<Order> order(String id) throws InterruptedException {
    return shop.getBean(Sagas.class).run(id, new Order("hat"));
  }

  @Test
  void thereIsNoEndpointUnlessTheSettingsAllowIt() throws Exception {
    start();

    assertThat(get("synod").statusCode()).isEqualTo(404);
    assertThat(get("synod/page").statusCode()).isEqualTo(404);
    assertThat(get("health").statusCode()).isEqualTo(200);
  }

  @Test
  void overviewShowsWhoHoldsWhat() throws Exception {
    start(ALLOWED, NO_ROLE);
    shop.getBean(CountDownLatch.class).await();
    order("17");
    Idempotency.over(shop.getBean(Leases.class).store())
        .run(
            new IdempotencyScope("acme", "pay"),
            new IdempotencyKey("one"),
            "a hat",
            () -> {
              throw new IOException("connection reset");
            });

    shop.getBean(Reports.class).write();

    shop.getBean(DistributedLock.class).run("stock/17", () -> checkOverview());
  }

  private void checkOverview() throws Exception {
    JsonNode all = overview();

    assertThat(all.get("store").asString()).startsWith("H2");
    assertThat(all.get("locks").toString()).contains("\"stock/17\"", "this instance, ");
    assertThat(all.get("jobs").toString()).contains("\"report\"", "process ");
    assertThat(all.get("leaders").toString()).contains("\"dispatcher\"");
    assertThat(all.get("requests").toString()).contains("connection reset");
    assertThat(all.get("sagas").toString()).contains("saga/checkout/17", "no paper");
    assertThat(all.get("isComplete").asBoolean()).isTrue();
  }

  @Test
  void parkedSagaGoesOnAfterADecisionThatIsRecorded() throws Exception {
    start(ALLOWED, NO_ROLE);
    assertThat(order("17")).isInstanceOf(SagaOutcome.Parked.class);
    JsonNode parked = overview().get("sagas").get(0);
    assertThat(parked.get("isParked").asBoolean()).isTrue();
    assertThat(parked.get("canBeUndone").asBoolean()).isFalse();

    assertThat(decide("retry", parked, " ").statusCode()).isEqualTo(400);
    shop.getBean(Shop.class).paper.set(true);
    assertThat(decide("retry", parked, "ann: paper is there").statusCode()).isEqualTo(200);

    AuditApplicationEvent event = shop.getBean(Shop.class).audited.take();
    assertThat(event.getAuditEvent().getType()).isEqualTo("SYNOD_RETRY");
    assertThat(event.getAuditEvent().getData())
        .containsEntry("key", "saga/checkout/17")
        .containsEntry("because", "ann: paper is there");
    assertThat(decide("force", parked, "bob: too late").statusCode()).isEqualTo(409);
    while (!overview().get("sagas").isEmpty()) {
      LockSupport.parkNanos(50_000_000); // Recovery continues it in another thread.
    }
    assertThat(order("17")).isEqualTo(new SagaOutcome.Completed<>(new Order("hat")));
  }

  @Test
  void readOnlyAccessAllowsNoDecisionAndHidesKeys() throws Exception {
    start("management.endpoint.synod.access=read-only");
    order("17");
    JsonNode parked = overview().get("sagas").get(0);

    assertThat(decide("force", parked, "ann: done by hand").statusCode()).isEqualTo(405);
    pay();
    assertThat(get("synod").body()).contains("POST /payments").doesNotContain("pay-17");
  }

  @Test
  void onlyRequestsWithAnUnknownOutcomeAreFreed() throws Exception {
    start(ALLOWED, NO_ROLE);
    shop.getBean(CountDownLatch.class).await();
    JsonNode leader = overview().get("leaders").get(0);
    JsonNode disguised =
        JsonMapper.shared()
            .createObjectNode()
            .put("key", "election/" + leader.get("name").asString())
            .put("token", leader.get("token").asString());

    assertThat(decide("free", disguised, "ann: a mistake").statusCode()).isEqualTo(409);
    assertThat(decide("force", disguised, "ann: a mistake").statusCode()).isEqualTo(400);
    assertThat(overview().get("leaders")).hasSize(1);
  }

  private HttpResponse<String> pay() throws IOException, InterruptedException {
    return client.send(
        HttpRequest.newBuilder(address("").resolve("/payments"))
            .header("Idempotency-Key", "pay-17")
            .POST(BodyPublishers.noBody())
            .build(),
        BodyHandlers.ofString(StandardCharsets.UTF_8));
  }

  @Test
  void aRetryOfARequestMarkedAsDoneIsToldSoAndDoesNotRun() throws Exception {
    start(ALLOWED, NO_ROLE);
    assertThat(pay().statusCode()).isEqualTo(500);
    JsonNode request = overview().get("requests").get(0);
    assertThat(request.get("operation").asString()).isEqualTo("POST /payments");
    assertThat(request.get("idempotencyKey").asString()).isEqualTo("pay-17");
    assertThat(Instant.parse(request.get("started").asString())).isAfter(Instant.EPOCH);

    assertThat(decide("done", request, "ann: found at the bank").statusCode()).isEqualTo(200);
    assertThat(decide("free", request, "bob: too late").statusCode()).isEqualTo(409);

    HttpResponse<String> retry = pay();
    assertThat(retry.statusCode()).isEqualTo(409);
    assertThat(retry.body()).contains("An operator confirmed");
    assertThat(retry.headers().firstValue("Idempotent-Replayed")).contains("true");
    assertThat(retry.headers().firstValue("Retry-After")).isEmpty();
    assertThat(shop.getBean(Payments.class).runs).hasValue(1);
    assertThat(overview().get("requests")).isEmpty();
  }

  @Test
  void withARoleAndNoAuthenticationNobodyHasAccess() throws Exception {
    start(ALLOWED, "synod.operations.role=OPERATOR");
    JsonNode any = JsonMapper.shared().createObjectNode().put("key", "saga/a/1").put("token", "1");

    assertThat(get("synod").statusCode()).isEqualTo(403);
    assertThat(decide("force", any, "ann: a mistake").statusCode()).isEqualTo(403);
  }
}
