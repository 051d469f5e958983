package dev.synod.spring.operation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.Poll;
import dev.synod.patterns.queue.QueueStatistics;
import dev.synod.patterns.queue.Settlement;
import dev.synod.patterns.queue.SurveyedTask;
import dev.synod.patterns.queue.TaskLease;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.queue.TaskSurvey;
import dev.synod.patterns.queue.TaskSurvey.Found;
import dev.synod.patterns.saga.Saga;
import dev.synod.patterns.saga.SagaOptions;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.schedule.QueueSchedules;
import dev.synod.patterns.schedule.RecurringTasks;
import dev.synod.patterns.schedule.Schedule;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.Tasks;
import dev.synod.spring.Applications;
import dev.synod.testing.Large;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.audit.AuditEvent;
import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The incidents that the endpoint reports. The test plays the workers of other instances. */
@Large
class CurrentProblemsTest {

  private static final SecurityContext ANYONE = SecurityContext.NONE;
  private static final Duration HOUR = Duration.ofHours(1);

  private final ApplicationContextRunner shop =
      Applications.withDatabase()
          .withPropertyValues(
              "management.endpoint.synod.access=UNRESTRICTED",
              "management.endpoints.web.exposure.include=synod",
              "synod.operations.skip-role-check=true",
              "synod.tasks.workers-enabled=false");

  private final List<AuditEvent> audit = new ArrayList<>();
  private ConfigurableApplicationContext application;
  private OperationsEndpoint endpoint;
  private TaskStore store;

  record Mail(String to) {}

  private interface Scenario {
    void run() throws Exception;
  }

  private void run(Scenario scenario) {
    shop.run(context -> {
      application = context.getSourceApplicationContext();
      endpoint = context.getBean(OperationsEndpoint.class);
      store = context.getBean(TaskStore.class);
      application.addApplicationListener(event -> {
        if (event instanceof AuditApplicationEvent action) {
          audit.add(action.getAuditEvent());
        }
      });
      scenario.run();
    });
  }

  private Tasks<Mail> queue(String name) {
    return application.getBean(TaskQueues.class).of(name, Mail.class);
  }

  private TaskLease claim(String queue, Duration lease) {
    return store
        .poll(new Poll(queue, List.of(), List.of(), lease, 1, 0))
        .claimed()
        .getFirst()
        .lease();
  }

  private TaskLease running(String queue, String id) {
    queue(queue).inOrderOf("alice").add(id, new Mail("secret"));
    return claim(queue, HOUR);
  }

  private void settle(String queue, Settlement settlement) {
    store.poll(new Poll(queue, List.of(settlement), List.of(), HOUR, 0, 0));
  }

  private void sql(String statement) {
    new JdbcTemplate(application.getBean(DataSource.class)).execute(statement);
  }

  /** Moves everything that has happened to the tasks ten minutes into the past. */
  private void tenMinutesPass() {
    sql(
        ("update synod_task set added_at = added_at - X, since = since - X, due_at = due_at - X,"
                + " wake_at = wake_at - X, token = greatest(0, token - X)")
            .replace("X", "600000000"));
  }

  private static JsonNode json(WebEndpointResponse<Object> response) {
    return JsonMapper.shared().valueToTree(response.getBody());
  }

  private JsonNode status() {
    return json(endpoint.overview(ANYONE));
  }

  private static List<String> problems(JsonNode status) {
    return status
        .get("problems")
        .valueStream()
        .map(each -> each.get("kind").asString() + " " + each.get("subject").asString())
        .toList();
  }

  private int decide(String action, JsonNode entry) throws InterruptedException {
    String token = entry.path("token").asString("any");
    return endpoint.decide(ANYONE, action, entry.get("key").asString(), token, "ann").getStatus();
  }

  @Test
  void eachIncidentIsAProblemAndHealthyQueuesAreNot() {
    run(() -> {
      queue("exports").add("1", new Mail("secret"));
      queue("timers").after(HOUR).add("1", new Mail("secret"));
      running("video", "1");
      assertThat(problems(status())).isEmpty();
      assertThat(status().get("unchecked")).isEmpty();

      settle("mail", new Settlement.Retry(running("mail", "1"), HOUR, "status 451"));
      settle("ledger", new Settlement.Dead(running("ledger", "1"), true, "closed"));
      queue("ledger").inOrderOf("alice").add("2", new Mail("secret"));
      store.poll(new Poll("ledger", List.of(), List.of(), HOUR, 1, 0));
      store.annotate("pdf", running("pdf", "1"), "ignored the interrupt");
      queue("crashed").add("1", new Mail("secret"));
      claim("crashed", Duration.ofMinutes(10));
      queue("hooks").add("1", new Mail("secret"));
      store.pause("hooks", "ann: maintenance");
      queue("busy").add("1", new Mail("secret"));
      queue("busy").add("2", new Mail("secret"));
      tenMinutesPass();
      claim("busy", HOUR);

      JsonNode status = status();
      assertThat(problems(status))
          .containsExactly(
              "NO_WORKER exports",
              "PAUSED_QUEUE hooks",
              "STUCK_HANDLERS pdf",
              "SLOW_HANDLERS video",
              "EXPIRED_LEASES crashed",
              "FAILING_TASKS mail",
              "BLOCKED_KEYS ledger",
              "DEAD_LETTERS ledger",
              "OLD_BACKLOG busy");
      assertThat(status.get("problems").toString())
          .contains("1: status 451", "alice: 1 task behind the dead letter 1", "began 10 min ago");
      assertThat(status.at("/tasks/running/3/queue").asString()).isEqualTo("busy");
      assertThat(status.toString()).doesNotContain("secret");
    });
  }

  @Test
  void aFailingTaskCanBeRetriedAfterFurtherAttemptsButNotDuringOne() {
    run(() -> {
      settle("mail", new Settlement.Retry(running("mail", "1"), Duration.ZERO, "status 451"));
      JsonNode task = status().at("/tasks/failing/0");
      TaskLease second = claim("mail", HOUR);
      assertThat(decide("cancel", task)).isEqualTo(409);
      settle("mail", new Settlement.Retry(second, HOUR, "status 451"));

      assertThat(decide("retry", task)).isEqualTo(200);
      assertThat(decide("cancel", task)).isEqualTo(409);

      settle("mail", new Settlement.Retry(claim("mail", HOUR), HOUR, "status 451"));
      assertThat(decide("cancel", status().at("/tasks/failing/0"))).isEqualTo(200);
      assertThat(problems(status())).isEmpty();
    });
  }

  @Test
  void aPauseIsAuditedAndAResumedQueueGetsTimeToFindItsWorkers() {
    run(() -> {
      queue("mail").add("1", new Mail("secret"));
      tenMinutesPass();
      JsonNode queue = status().at("/tasks/queues/0");

      assertThat(endpoint.decide(ANYONE, "pause", "task:mail", "any", " ").getStatus())
          .isEqualTo(400);
      assertThat(decide("resume", queue)).isEqualTo(409);
      assertThat(decide("pause", queue)).isEqualTo(200);
      assertThat(decide("pause", queue)).isEqualTo(409);
      assertThat(status().at("/tasks/queues/0/pause/reason").asString()).isEqualTo("ann");
      assertThat(decide("resume", queue)).isEqualTo(200);

      assertThat(problems(status())).containsExactly("OLD_BACKLOG mail");
      assertThat(audit)
          .extracting(AuditEvent::getType)
          .containsExactly("SYNOD_PAUSE", "SYNOD_RESUME");
    });
  }

  @Test
  void aSearchFindsTasksWithWhatHoldsThemBackAndSagasOfAnyName() {
    run(() -> {
      settle("mail", new Settlement.Retry(running("mail", "head"), HOUR, "status 451"));
      queue("mail").withPriority(7).forTenant("acme").inOrderOf("alice").add("a/1", new Mail(""));
      store.pause("mail", "ann");
      start(Saga.of("order", Mail.class).sleep("rest", HOUR));
      start(Saga.of("order-2", Mail.class).then("send", (mail, key) -> mail));

      JsonNode found = json(endpoint.read(ANYONE, "a/1", null));

      JsonNode task = found.at("/tasks/0");
      assertThat(task.get("priority").asInt()).isEqualTo(7);
      assertThat(task.get("tenant").asString()).isEqualTo("acme");
      assertThat(task.at("/behind/id").asString()).isEqualTo("head");
      assertThat(task.get("isPaused").asBoolean()).isTrue();
      assertThat(found.get("sagas").findValuesAsString("state"))
          .containsExactly("FINISHED", "ACTIVE");
      assertThat(found.get("unchecked")).isEmpty();
      assertThat(json(endpoint.read(ANYONE, "a/", null)).findValues("key")).isEmpty();
      assertThat(endpoint.read(ANYONE, "", null).getStatus()).isEqualTo(400);
    });
  }

  private void start(Saga<Mail> saga) throws InterruptedException {
    new Sagas<>(
            application.getBean(Leases.class),
            application.getBean(SagaOptions.class),
            application.getBean(TaskQueues.class),
            saga,
            List.of())
        .run("a/1", new Mail(""));
  }

  @Test
  void whatCannotBeReadIsReportedAsUnchecked() {
    run(() -> {
      queue("mail").add("1", new Mail("secret"));
      tenMinutesPass();
      sql("drop table synod_task_schedule");
      assertThat(problems(status())).containsExactly("NO_WORKER mail");
      assertThat(status().at("/unchecked/0").asString()).startsWith("Recurring tasks and pauses: ");

      sql("drop table synod_task");

      assertThat(json(endpoint.read(ANYONE, null, true)).at("/unchecked/0").asString())
          .startsWith("Tasks: ");
      assertThat(json(endpoint.read(ANYONE, "1", null)).at("/unchecked/0").asString())
          .contains("SYNOD_TASK");
    });
  }

  @Test
  void aWorkerThatWaitsForItsRateLimitIsNotMissing() {
    run(() -> {
      queue("slow").withRateLimit(1, HOUR).handle((mail, task) -> {}).add("1", new Mail(""));
      queue("fast").withRateLimit(60, HOUR).handle((mail, task) -> {}).add("1", new Mail(""));
      tenMinutesPass();

      assertThat(problems(status())).containsExactly("NO_WORKER fast", "OLD_BACKLOG slow");
    });
  }

  @Test
  void aRunningTaskThatTheSurveyHasMissedIsNotTakenForAMissingWorker() {
    Found<SurveyedTask> none = new Found<>(List.of(), 0, false);
    Found<TaskSurvey.BlockedKey> noKeys = new Found<>(List.of(), 0, false);
    TaskSurvey.Queue queue =
        new TaskSurvey.Queue("mail", Optional.empty(), none, none, none, none, noKeys, HOUR);

    for (int running = 0; running < 2; running++) {
      Optional<QueueStatistics> counts = Optional.of(new QueueStatistics(9_000, HOUR, running, 0));
      QueueDiagnosis diagnosis =
          new QueueDiagnosis(queue, counts, Optional.empty(), Optional.empty(), false, List.of());

      assertThat(diagnosis.problems())
          .extracting(Problem::kind)
          .containsExactly(running == 0 ? Problem.Kind.NO_WORKER : Problem.Kind.OLD_BACKLOG);
    }
  }

  @Test
  void aTaskThatAnotherWorkerCouldNotReadIsNotStuckInItsFirstAttempt() {
    Found<SurveyedTask> none = new Found<>(List.of(), 0, true);
    Found<TaskSurvey.BlockedKey> noKeys = new Found<>(List.of(), 0, true);
    for (String note : List.of(SurveyedTask.UNREADABLE, "timed out")) {
      Optional<Duration> running = Optional.of(Duration.ofSeconds(5));
      SurveyedTask task =
          new SurveyedTask(
              "mail", "a", null, 1, TaskState.RUNNING, 1, 1, HOUR, HOUR, running, false, note);
      Found<SurveyedTask> one = new Found<>(List.of(task), 1, true);
      TaskSurvey.Queue queue =
          new TaskSurvey.Queue(
              "mail", Optional.empty(), one, one, none, none, noKeys, Duration.ZERO);

      assertThat(
              new QueueDiagnosis(
                      queue, Optional.empty(), Optional.empty(), Optional.empty(), false, List.of())
                  .problems())
          .extracting(Problem::kind)
          .containsExactly(
              task.wasUnreadable() ? Problem.Kind.FAILING_TASKS : Problem.Kind.STUCK_HANDLERS);
    }
  }

  @Test
  void onlyAScheduleThatCannotRunIsAProblem() {
    run(() -> {
      RecurringTasks recurring = application.getBean(RecurringTasks.class);
      QueueSchedules<Mail> reports = recurring.schedulesOf("mail", Mail.class);
      reports.put("1", Schedule.every(Duration.ofDays(9)), new Mail("secret"));
      recurring.enqueueDue();
      assertThat(problems(status())).isEmpty();
      assertThat(status().at("/recurring/0/state").asString()).isEqualTo("ACTIVE");

      sql("delete from synod_task_schedule where length(name) <> 6");
      store.schedules().replace("broken", 0, Bytes.utf8("?"), Optional.empty());

      assertThat(problems(status()))
          .containsExactly("RECURRING_TASK broken", "RECURRING_TASK mail/1");
      assertThat(status().get("recurring").findValuesAsString("state"))
          .containsExactly("UNREADABLE", "UNDECLARED");
    });
  }

  @Test
  void declaredQueuesWhoseTableIsNotOpenAreReportedAsUnchecked() {
    run(() -> {
      assertThat(status().get("unchecked")).isEmpty();
      assertThat(endpoint.decide(ANYONE, "pause", "task:mail", "any", "ann").getStatus())
          .isEqualTo(400);

      queue("mail");

      assertThat(status().at("/unchecked/0").asString("")).startsWith("Tasks: ");
      assertThat(json(endpoint.read(ANYONE, "1", null)).at("/unchecked/0").asString(""))
          .startsWith("Tasks: ");
    });
  }

  @Test
  void aPauseAcceptsAnyReasonButOnlyAValidName() {
    run(() -> {
      queue("mail").add("1", new Mail("secret"));

      assertThat(endpoint.decide(ANYONE, "pause", "task:a b", "any", "ann").getStatus())
          .isEqualTo(400);
      assertThat(endpoint.decide(ANYONE, "pause", "task:mail", "", "a\0\n".repeat(900)).getStatus())
          .isEqualTo(200);
      assertThat(endpoint.read(ANYONE, "x".repeat(900), null).getStatus()).isEqualTo(400);
    });
  }

  @Test
  void aQueueThatIsTooLongToExamineIsReportedAsUnchecked() {
    run(() -> {
      queue("mail").add("first", new Mail("secret"));
      List<NewTask> tasks =
          IntStream.range(0, TaskSurvey.MAX_EXAMINED)
              .mapToObj(id -> new NewTask("mail", "" + id, null, Bytes.EMPTY, Duration.ZERO))
              .toList();
      store.transaction(connection -> store.add(connection, tasks));

      JsonNode status = status();

      assertThat(status.at("/unchecked/0").asString()).startsWith("mail: only the first 5,000");
      assertThat(status.at("/tasks/queues/0/backlog").asInt()).isEqualTo(5_001);
    });
  }
}
