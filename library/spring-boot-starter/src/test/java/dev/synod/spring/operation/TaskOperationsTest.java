package dev.synod.spring.operation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.queue.ClaimedTask;
import dev.synod.patterns.queue.Poll;
import dev.synod.patterns.queue.Settlement;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.saga.Saga;
import dev.synod.patterns.saga.SagaOperator;
import dev.synod.patterns.saga.SagaOptions;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.saga.StepRefusedException;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.Tasks;
import dev.synod.spring.Applications;
import dev.synod.testing.Large;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What the operations endpoint shows of tasks and waiting sagas, and its actions on them. */
@Large
class TaskOperationsTest {

  private static final SecurityContext ANYONE = SecurityContext.NONE;

  private final ApplicationContextRunner shop =
      Applications.withDatabase()
          .withPropertyValues(
              "management.endpoint.synod.access=UNRESTRICTED",
              "management.endpoints.web.exposure.include=synod",
              "synod.operations.skip-role-check=true",
              "synod.saga.attempts=1",
              "synod.tasks.workers-enabled=false");

  record Mail(String to) {}

  record Payment(int cents) {}

  private static JsonNode overview(ApplicationContext application) {
    Object body = application.getBean(OperationsEndpoint.class).overview(ANYONE).getBody();
    return JsonMapper.shared().valueToTree(body);
  }

  private static String text(WebEndpointResponse<Object> response) {
    return response.getStatus() + " " + ((OperationsEndpoint.Answer) response.getBody()).message();
  }

  private static String decide(ApplicationContext application, String action, JsonNode entry)
      throws InterruptedException {
    String key = entry.get("key").asString();
    String token = entry.path("token").asString("any");
    return text(
        application.getBean(OperationsEndpoint.class).decide(ANYONE, action, key, token, "ann"));
  }

  private static void addDeadLetters(ApplicationContext application, int count) {
    Tasks<Mail> mails = application.getBean(TaskQueues.class).of("out/mail", Mail.class);
    for (int id = 0; id < count; id++) {
      mails.inOrderOf("user-" + id).add("order:" + id, new Mail("ann@example.com"));
    }
    TaskStore store = application.getBean(TaskStore.class);
    Duration lease = Duration.ofMinutes(5);
    List<Settlement> dead =
        store.poll(new Poll("out/mail", List.of(), List.of(), lease, count, 0)).claimed().stream()
            .map(ClaimedTask::lease)
            .<Settlement>map(claim -> new Settlement.Dead(claim, true, "no paper"))
            .toList();
    store.poll(new Poll("out/mail", dead, List.of(), lease, 0, 0));
  }

  @Test
  void deadLettersAreListedWithoutPayloadsAndResolvedOnce() {
    shop.run(application -> {
      addDeadLetters(application, 22);
      JsonNode tasks = overview(application).get("tasks");
      JsonNode first = tasks.at("/deadLetters/0");
      JsonNode queue = tasks.at("/queues/0");

      assertThat(queue.get("dead").asInt()).isEqualTo(22);
      assertThat(tasks.get("deadLetters")).hasSize(20);
      assertThat(tasks.get("isComplete").asBoolean()).isFalse();
      assertThat(first.get("blocksKey").asBoolean()).isTrue();
      assertThat(tasks.toString()).doesNotContain("example.com");
      assertThat(decide(application, "payload", first)).isEqualTo("200 {to: \"ann@example.com\"}");

      assertThat(decide(application, "force", first)).startsWith("400 action");
      assertThat(decide(application, "cancel", queue)).startsWith("400 action");
      assertThat(decide(application, "retry", first)).isEqualTo("200 Done.");
      assertThat(decide(application, "cancel", first)).startsWith("409");
      assertThat(decide(application, "cancel", tasks.at("/deadLetters/1"))).startsWith("200");
      assertThat(decide(application, "retry-all", queue))
          .isEqualTo("200 Retried 20 of 20 dead letters.");
      assertThat(overview(application).at("/tasks/queues/0/backlog").asInt()).isEqualTo(21);
      assertThat(overview(application).at("/tasks/isComplete").asBoolean()).isTrue();
    });
  }

  @Test
  void monitoringCreatesNoTableAndReportsOneThatCannotBeRead() {
    shop.run(application -> {
      JdbcTemplate database = new JdbcTemplate(application.getBean(DataSource.class));
      HealthIndicator health = application.getBean(HealthIndicator.class);
      assertThat(overview(application).at("/tasks/error").asString()).isEmpty();
      assertThat(health.health().getStatus()).isEqualTo(Status.UP);
      assertThat(database.queryForList("show tables").toString()).doesNotContain("SYNOD_TASK");

      addDeadLetters(application, 1);
      assertThat(database.queryForList("show tables").toString()).contains("SYNOD_TASK");
      assertThat(health.health().getStatus()).isEqualTo(Status.UP);
      database.execute("drop table synod_task");

      assertThat(overview(application).at("/tasks/error").asString()).contains("SYNOD_TASK");
      assertThat(overview(application).get("store").asString()).startsWith("H2");
      assertThat(health.health().getStatus()).isEqualTo(Status.DOWN);
    });
  }

  /** Leaves five waiting sagas, and a parked one whose key comes last. */
  private static void runSagas(ApplicationContext application) throws InterruptedException {
    Saga<Mail> saga =
        Saga.of("order", Mail.class)
            .then(
                "check",
                (mail, key) -> {
                  if (mail.to().isEmpty()) {
                    throw new StepRefusedException("no address");
                  }
                  return mail;
                })
            .await("paid", Payment.class, Duration.ofDays(3), (m, payment) -> m, m -> m);
    Sagas<Mail> sagas =
        new Sagas<>(
            application.getBean(Leases.class),
            application.getBean(SagaOptions.class),
            application.getBean(TaskQueues.class),
            saga,
            List.of());
    for (int id = 1; id <= 6; id++) {
      sagas.run("" + id, new Mail(id == 6 ? "" : "ann"));
    }
  }

  @Test
  void waitingSagasDoNotDisplaceParkedOnesAndTakeOneSignal() {
    shop.run(application -> {
      runSagas(application);
      SagaOperator operator = SagaOperator.over(application.getBean(Leases.class).store());

      SagaListing all = SagaListing.read(operator, new SagaListing.Limits(2, 3, 6));
      assertThat(all.active()).extracting(Overview.OpenSaga::key).containsExactly("saga/order/6");
      assertThat(all.isComplete()).isTrue();
      assertThat(all.waiting().sagas()).hasSize(3);
      assertThat(all.waiting().isComplete()).isFalse();
      SagaListing cut = SagaListing.read(operator, new SagaListing.Limits(2, 10, 4));
      assertThat(cut.active()).isEmpty();
      assertThat(cut.isComplete() || cut.waiting().isComplete()).isFalse();

      JsonNode saga = overview(application).at("/waiting/sagas/0");
      String token = saga.get("token").asString();
      assertThat(saga.at("/fields/0/name").asString()).isEqualTo("cents");
      assertThat(signal(application, token, "cents=many")).startsWith("400").contains("many");
      assertThat(signal(application, token, "cents=1&cents=2")).startsWith("400 fields");
      assertThat(signal(application, "0", "cents=20")).startsWith("409 The entry has changed");
      assertThat(signal(application, token, "cents=20")).isEqualTo("200 Done.");
      assertThat(signal(application, token, "cents=30")).startsWith("409 The saga already has");
    });
  }

  private static String signal(ApplicationContext application, String token, String fields)
      throws InterruptedException {
    OperationsEndpoint endpoint = application.getBean(OperationsEndpoint.class);
    return text(endpoint.signal(ANYONE, "signal", "saga/order/1", token, fields, "ann"));
  }
}
