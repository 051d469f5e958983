package dev.synod.spring.operation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.saga.Saga;
import dev.synod.patterns.saga.SagaOptions;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.task.TaskOptions;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.Tasks;
import dev.synod.spring.Applications;
import dev.synod.spring.Await;
import dev.synod.testing.Large;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.health.actuate.endpoint.HttpCodeStatusMapper;
import org.springframework.boot.health.actuate.endpoint.StatusAggregator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What health and the operations endpoint show of work that this instance cannot finish. */
@Large
class StalledWorkTest {

  private static final Saga<Mail> FIRST =
      Saga.of("mail", Mail.class).sleep("rest", Duration.ofDays(1));

  private final ApplicationContextRunner shop =
      Applications.withDatabase()
          .withPropertyValues(
              "management.endpoint.synod.access=READ_ONLY",
              "management.endpoints.web.exposure.include=synod");

  record Mail(String to) {}

  record NumberedMail(int to) {}

  static class Mails {
    @Bean
    Sagas<Mail> mails(Leases leases, SagaOptions options, Saga<Mail> saga) {
      return new Sagas<>(leases, options, saga, List.of());
    }
  }

  private ApplicationContextRunner deploying(Saga<Mail> saga) {
    return shop.withBean(Saga.class, () -> saga).withUserConfiguration(Mails.class);
  }

  private static JsonNode overview(ApplicationContext application) {
    OperationsEndpoint endpoint = application.getBean(OperationsEndpoint.class);
    return JsonMapper.shared().valueToTree(endpoint.overview(SecurityContext.NONE).getBody());
  }

  /** Returns the details of an instance that is degraded, but stays in the load balancer. */
  private static JsonNode degraded(ApplicationContext application) {
    Health health = application.getBean(HealthIndicator.class).health();
    Status status = health.getStatus();
    assertThat(status.getCode()).isEqualTo("DEGRADED");
    assertThat(HttpCodeStatusMapper.getDefault().getStatusCode(status)).isEqualTo(200);
    assertThat(StatusAggregator.getDefault().getAggregateStatus(status, Status.UP))
        .isEqualTo(Status.UP);
    return JsonMapper.shared().valueToTree(health.getDetails());
  }

  @Test
  @SuppressWarnings("unchecked") // The only saga bean is for mails.
  void sagasWhoseDefinitionIsGoneAreNamedAndCountedUntilItIsRestored() {
    deploying(FIRST)
        .run(application -> {
          application.getBean(Sagas.class).run("1", new Mail("ann"));
          application.getBean(Sagas.class).run("2", new Mail("bob"));
        });
    deploying(FIRST.then("send", (mail, key) -> mail))
        .run(application -> {
          Await.until(() -> !overview(application).path("stranded").isEmpty());
          JsonNode page = overview(application);
          for (JsonNode group :
              List.of(page.at("/stranded/0"), degraded(application).at("/strandedSagas/0"))) {
            assertThat(group.get("steps").asString()).isEqualTo("rest~");
            assertThat(group.get("count").asInt()).isEqualTo(2);
          }
          assertThat(page.at("/waiting/sagas/0/problem").asString()).startsWith("stranded");
        });
    deploying(FIRST)
        .run(application -> {
          Await.until(() -> overview(application).get("stranded").isEmpty());
          assertThat(overview(application).at("/waiting/sagas/0/problem").asString()).isEmpty();
          assertThat(application.getBean(HealthIndicator.class).health().getStatus())
              .isEqualTo(Status.UP);
        });
  }

  @Test
  @SuppressWarnings("unchecked") // The only saga bean is for mails.
  void thePageCountsTheWaitingSagasOfANameThatIsNoLongerDefined() {
    deploying(FIRST).run(application -> application.getBean(Sagas.class).run("1", new Mail("ann")));
    deploying(Saga.of("letter", Mail.class).sleep("rest", Duration.ofDays(1)))
        .run(application -> {
          application.getBean(Sagas.class).run("1", new Mail("bob"));
          JsonNode stranded = overview(application).get("stranded");
          assertThat(stranded.findValuesAsString("saga")).containsExactly("mail");
          assertThat(stranded.at("/0/count").asInt()).isEqualTo(1);
        });
  }

  @Test
  void stuckHandlersAndUnreadablePayloadsAreCountedWithAFewExamples() {
    shop.run(application -> {
      CompletableFuture<String> reply = new CompletableFuture<>();
      TaskQueues queues = application.getBean(TaskQueues.class);
      Tasks<Mail> mails = queues.of("mail", Mail.class);
      for (int id = 0; id < 7; id++) {
        queues.of("mail", NumberedMail.class).add("new-" + id, new NumberedMail(id));
      }
      mails.add("hung", new Mail("ann"));
      mails.handle(
          TaskOptions.DEFAULT.withTimeout(Duration.ofSeconds(1)), (mail, task) -> reply.join());
      try {
        Await.until(() -> overview(application).at("/taskProblems/1/count").asInt() == 7);
        for (JsonNode shown : List.of(overview(application), degraded(application))) {
          JsonNode problems = shown.get("taskProblems");
          assertThat(problems.findValuesAsString("kind")).containsExactly("STUCK", "UNREADABLE");
          assertThat(problems.at("/0/oldest/0/id").asString()).isEqualTo("hung");
          assertThat(problems.at("/1/oldest")).hasSize(5);
        }
      } finally {
        reply.complete("");
      }
    });
  }
}
