package dev.synod.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.synod.kafka.KafkaOutbox;
import dev.synod.patterns.lock.DistributedLock;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.saga.SagaOutcome;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.task.Tasks;
import dev.synod.spring.call.CallFailedException;
import dev.synod.spring.call.CallInterceptors;
import dev.synod.testing.Essential;
import dev.synod.testing.Large;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientResponseException;

/** The whole application, over HTTP. */
@SpringBootTest(
    webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
    properties = {
      "server.address=127.0.0.1",
      "logging.level.root=error",
      "spring.main.banner-mode=off",
      "management.endpoint.health.show-details=always",
      "management.endpoints.web.exposure.include=health,metrics,synod",
      "management.endpoint.synod.access=unrestricted",
      "spring.kafka.producer.value-serializer=org.apache.kafka.common.serialization.LongSerializer",
      "synod.calls.self.timeout-duration=1m",
      "synod.calls.self.idempotency-key=true",
      "synod.calls.self.max-concurrent-calls=1",
      "synod.requests.limit=10",
      "synod.requests.accept-deadline=true",
      "synod.operations.role=OPERATOR"
    })
@Large
@Essential
class ApplicationTest {

  @Value("${local.server.port}")
  int port;

  @Autowired Sagas<Shop.Order> orders;
  @Autowired CallInterceptors interceptors;
  @Autowired Stock stock;
  @Autowired Reports reports;
  @Autowired Inbox inbox;
  @Autowired KafkaOutbox<String, Long> outbox;
  @Autowired DistributedLock lock;
  @Autowired Tasks<Deliveries.Delivery> deliveries;
  @Autowired TransactionTemplate transactions;

  private HttpResponse<String> send(String user, String method, String path, String body)
      throws Exception {
    byte[] login = (user + ":secret").getBytes(StandardCharsets.UTF_8);
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
            .header("Authorization", "Basic " + Base64.getEncoder().encodeToString(login))
            .header("Idempotency-Key", "\"k\"")
            .header("Content-Type", "application/json")
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build();
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client.send(request, HttpResponse.BodyHandlers.ofString());
    }
  }

  private String post(String user, String path) throws Exception {
    return send(user, "POST", path, "").body();
  }

  private String get(String path) throws Exception {
    return send("operator", "GET", path, "").body();
  }

  /** Nothing commits, so the relay does not look for a broker. */
  @Test
  void theOutboxHasTheConfiguredSerializerAndJoinsTheTransaction() {
    ProducerRecord<String, Long> record = new ProducerRecord<>("stock", "hats", 3L);
    for (int round = 0; round < 2; round++) {
      transactions.executeWithoutResult(status -> {
        status.setRollbackOnly();
        assertThat(outbox.send("1", record)).isTrue();
        assertThat(outbox.send("1", record)).isFalse();
      });
    }
  }

  @Test
  void aCallCarriesItsDeadlineAndAKeyAndItsFailureIsPassedOn() {
    RestClient self =
        RestClient.builder()
            .baseUrl("http://127.0.0.1:" + port)
            .defaultHeaders(headers -> headers.setBasicAuth("customer", "secret"))
            .requestInterceptor(interceptors.to("self"))
            .build();

    assertThat(self.post().uri("/remaining").retrieve().body(Long.class)).isBetween(1L, 60_000L);
    assertThatExceptionOfType(CallFailedException.class)
        .isThrownBy(() -> self.post().uri("/refused").retrieve().toBodilessEntity())
        .havingCause()
        .isInstanceOf(RestClientResponseException.class)
        .withMessage("status 503");
  }

  @Test
  void itRunsOnTheIntendedLine() {
    assertThat(SpringBootVersion.getVersion()).startsWith(Line.VERSION);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/pay", "/book"})
  void aRetryGetsTheFirstResponseAndAnotherUserDoesNot(String path) throws Exception {
    String first = post("customer", path);

    assertThat(first).matches("(charge|booking) \\d");
    assertThat(post("customer", path)).isEqualTo(first);
    assertThat(post("operator", path)).matches("(charge|booking) \\d").isNotEqualTo(first);
  }

  @Test
  void aSagaCompensatesItsJpaStep() throws Exception {
    assertThat(orders.run("17", new Shop.Order(new UUID(1, 7))))
        .isInstanceOf(SagaOutcome.Compensated.class);
    assertThat(stock.items("saga")).containsExactlyInAnyOrder("saga reserved", "saga released");
  }

  @Test
  @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aTaskCommitsWithJpaAndItsHandlerWritesWithJpa() throws Exception {
    transactions.executeWithoutResult(status -> {
      deliveries.add("1", new Deliveries.Delivery("task rolled back"));
      status.setRollbackOnly();
    });
    transactions.execute(status -> deliveries.add("1", new Deliveries.Delivery("task done")));

    while (deliveries.find("1").orElseThrow().state() != TaskState.COMPLETED) {
      LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
    }
    assertThat(stock.items("task")).containsExactly("task done");
  }

  @Test
  void theJsonOfASagaNamesItsOutcome() throws Exception {
    assertThat(post("customer", "/outcome"))
        .isEqualTo("{\"outcome\":\"compensated\",\"data\":1,\"reason\":\"no card\"}");
  }

  @Test
  void aJobRunsOnceForItsSchedule() {
    reports.write();
    reports.write();

    assertThat(reports.written()).isOne();
  }

  @Test
  void onlyAnOperatorCanUseTheOperationsPage() throws Exception {
    assertThat(send("customer", "GET", "/actuator/synod", "").statusCode()).isEqualTo(403);
    assertThat(get("/actuator/synod")).startsWith("{").contains("\"locks\"");
    assertThat(get("/actuator/synod/page")).containsIgnoringCase("<!doctype html>");
  }

  @Test
  void aDuplicateMessageHasOneEffect() {
    inbox.receive("7");
    inbox.receive("7");

    assertThat(stock.items("message")).containsExactly("message 1");
  }

  @Test
  void healthAndMetricsCoverTheStore() throws Exception {
    lock.run("stock", () -> {});

    assertThat(get("/actuator/health/synod")).contains("\"status\":\"UP\"", "\"engine\":\"H2\"");
    assertThat(get("/actuator/metrics")).contains("synod.lock");
  }
}
