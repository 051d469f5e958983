package dev.synod.cli.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.Synod;
import dev.synod.cli.terminal.ExitStatus;
import dev.synod.fixtures.MysqlServer;
import dev.synod.fixtures.PostgresDatabase;
import dev.synod.fixtures.PostgresServer;
import dev.synod.patterns.queue.ClaimedTask;
import dev.synod.patterns.queue.Poll;
import dev.synod.patterns.queue.Settlement;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.schedule.RecurringTasks;
import dev.synod.patterns.schedule.Schedule;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.Tasks;
import dev.synod.stores.h2.H2Tasks;
import dev.synod.stores.jdbc.SchemaScript;
import dev.synod.stores.mariadb.MariadbTasks;
import dev.synod.stores.postgres.PostgresTaskSchema;
import dev.synod.stores.postgres.PostgresTasks;
import dev.synod.testing.Essential;
import dev.synod.testing.Large;
import dev.synod.testing.RequiresTool;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Pauses, priorities, failing tasks and recurring tasks in the {@code task} command. */
@Large
@Essential
class QueueCommandTest {

  private static final Duration LEASE = Duration.ofMinutes(5);
  private static final String SCRIPT = "afterMigrate__synod_tasks_dispatch.sql";

  private String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";

  private record Mail(String to) {}

  private Synod.Outcome task(String arguments) {
    return Synod.run(
        Stream.concat(Stream.of("task", "--store", url), Stream.of(arguments.split(" ", -1)))
            .toArray(String[]::new));
  }

  private String out(String arguments) {
    Synod.Outcome outcome = task(arguments);
    assertThat(outcome.status()).as(outcome.err()).isEqualTo(ExitStatus.DONE);
    return outcome.out();
  }

  private JsonNode json(String arguments) {
    return JsonMapper.shared().readTree(out(arguments + " --json"));
  }

  private String error(String arguments) {
    Synod.Outcome outcome = task(arguments);
    assertThat(outcome.status()).as(outcome.out()).isEqualTo(ExitStatus.BAD_INPUT);
    assertThat(outcome.out()).isEmpty();
    return outcome.err();
  }

  private DataSource h2() {
    JdbcDataSource database = new JdbcDataSource();
    database.setURL(url);
    return database;
  }

  private static List<ClaimedTask> poll(TaskStore store, List<Settlement> settlements, int limit) {
    return store.poll(new Poll("mail", settlements, List.of(), LEASE, limit, 0)).claimed();
  }

  /** Leaves two tasks that have failed once, and one that has not run. */
  private static void fill(TaskStore store) throws Exception {
    Tasks<Mail> mails = TaskQueues.over(store).of("mail", Mail.class);
    for (String id : List.of("bounced-1", "bounced-2")) {
      store.transaction(connection -> mails.in(connection).add(id, new Mail("ann")));
      ClaimedTask task = poll(store, List.of(), 1).getFirst();
      poll(store, List.of(new Settlement.Retry(task.lease(), LEASE, "mailbox full")), 0);
    }
    store.transaction(connection -> mails.in(connection).add("fresh", new Mail("bob")));
  }

  private void operate(TaskStore store) throws Exception {
    try (store) {
      fill(store);
      listsFailingTasks();
      pausesAndResumes(store);
      pausesAQueueWithoutTasks();
      showsPriorityAndTenant(store);
      listsRecurringTasks(store);
    }
  }

  private void listsFailingTasks() {
    assertThat(out("list")).contains("Failing tasks: mail (2)");
    assertThat(out("list --failing"))
        .containsPattern("mail +bounced-1 +1 .* mailbox full")
        .doesNotContain("fresh");
    assertThat(out("list mail --failing --limit 1")).contains("1 more are not shown");
    assertThat(json("list mail --failing").findValuesAsString("id"))
        .containsExactly("bounced-1", "bounced-2");
    assertThat(task("list mial --failing").err()).contains("Did you mean \"mail\"?");
  }

  private void pausesAndResumes(TaskStore store) {
    assertThat(out("pause mail --by ann"))
        .contains("is paused", "claimed finish", "ignore a pause");
    assertThat(out("pause mail --by bob")).containsPattern("already paused \\d+ s ago by ann");
    assertThat(json("pause mail --by bob").get("changed").asBoolean()).isFalse();
    assertThat(poll(store, List.of(), 1)).isEmpty();
    assertThat(out("list")).containsPattern("Paused queue.*\\n(.*\\n)?mail +\\d+ s ago +ann");
    assertThat(out("list mail")).contains("The queue was paused");
    assertThat(out("show mail fresh")).contains("The queue was paused");
    assertThat(json("show mail fresh").get("pausedBy").asString()).isEqualTo("ann");
    assertThat(task("retry mail fresh --by ann").err()).contains("The queue is paused");

    assertThat(json("resume mail").toString())
        .isEqualTo("{\"queue\":\"mail\",\"changed\":true,\"paused\":false}");
    assertThat(out("resume mail")).contains("was not paused");
    assertThat(poll(store, List.of(), 1)).hasSize(1);
  }

  private void pausesAQueueWithoutTasks() {
    assertThat(error("pause mial --by ann")).contains("Did you mean \"mail\"?", "--allow-empty");
    out("pause export --allow-empty --by ann");

    JsonNode queues = json("list").get("queues");
    assertThat(queues.findValuesAsString("name")).containsExactly("export", "mail");
    assertThat(queues.findValuesAsString("paused")).containsExactly("true", "false");
    assertThat(error("resume exprot")).contains("Did you mean \"export\"?");
    assertThat(out("resume export")).contains("was resumed");
  }

  private void showsPriorityAndTenant(TaskStore store) throws Exception {
    Tasks<Mail> urgent = TaskQueues.over(store).of("mail", Mail.class).withPriority(7);
    store.transaction(c -> urgent.forTenant("acme").in(c).add("urgent", new Mail("eve")));

    assertThat(out("show mail urgent")).contains("Priority:   7", "Tenant:     acme");
    assertThat(json("show mail urgent").get("priority").asInt()).isEqualTo(7);
    assertThat(json("show mail fresh").get("tenant").isNull()).isTrue();
  }

  private void listsRecurringTasks(TaskStore store) throws Exception {
    try (TaskQueues queues = TaskQueues.over(store)) {
      queues.stop(Duration.ofMinutes(1));
      RecurringTasks recurring = RecurringTasks.of(queues);
      Instant first = Instant.parse("2200-01-01T00:00:00Z");
      recurring.declare("report", Schedule.every(Duration.ofHours(1)).startingAt(first));
      recurring.enqueueDue();

      assertThat(out("list")).containsPattern("report +every PT1H.* 2200-01-01T00:00:00Z +active");
      out("pause report --by ann");
      assertThat(json("list").at("/recurring/0/state").asString()).isEqualTo("paused");
    }
  }

  @Test
  void queuesAreOperatedOnH2() throws Exception {
    H2Tasks.createSchema(h2());
    operate(H2Tasks.over(h2()));
  }

  @Test
  void queuesAreOperatedOnPostgresql() throws Exception {
    PostgresDatabase database = PostgresServer.unforced().newDatabase();
    url = database.url();
    PostgresTaskSchema.create(StoreUrl.store(url, Map.of()).dataSource());
    operate(PostgresTasks.over(StoreUrl.store(url, Map.of()).dataSource()));

    // A role that cannot read the pauses must not be told that there are none.
    String role = "reader_" + database.name();
    database.execute("create role " + role, "grant select on synod_task to " + role);
    url += "&options=-c%20role=" + role;
    assertThat(json("list").findValues("paused")).isEmpty();
    assertThat(task("list").err()).contains("Pauses, priorities and recurring tasks are not shown");

    database.execute(
        "grant select on synod_task_schedule to " + role, "delete from synod_task_schedule");
    assertThat(task("list").err()).contains("Pauses, priorities and recurring tasks are not shown");
  }

  @Test
  @RequiresTool("mariadbd")
  void queuesAreOperatedOnMariadbAndMysql() throws Exception {
    for (MysqlServer server : MysqlServer.ofEachDistribution()) {
      server.execute("", "create database queue_command");
      url = server.url("queue_command").replace("jdbc:mariadb://", "mysql://root@");
      MariadbTasks.createSchema(StoreUrl.store(url, Map.of()).dataSource());
      operate(MariadbTasks.over(StoreUrl.store(url, Map.of()).dataSource()));
    }
  }

  @Test
  void withoutTheUpgradeOnlyPausesAreRejectedAndNoTableIsCreated() throws Exception {
    try (Connection connection = h2().getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(
          SchemaScript.beside(H2Tasks.class, "/db/synod/tasks/h2/R__synod_tasks.sql"));
    }
    try (TaskStore store = H2Tasks.over(h2())) {
      fill(store);
    }

    for (String line : List.of("pause mail --by ann", "pause new --by ann", "resume mail")) {
      assertThat(error(line)).hasLineCount(1).contains(SCRIPT);
    }
    assertThat(out("list")).containsPattern("mail +3 ").doesNotContain("Paused", "Recurring");
    assertThat(out("list --failing")).contains("mailbox full");
    assertThat(out("show mail fresh")).doesNotContain("Priority");
    assertThat(out("retry mail bounced-1 --by ann")).contains("was retried");
    assertThat(task("list").err()).hasLineCount(1).contains("are not shown", SCRIPT);
  }
}
