package dev.synod.cli.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.Synod;
import dev.synod.cli.terminal.ExitStatus;
import dev.synod.fixtures.MysqlServer;
import dev.synod.fixtures.PostgresServer;
import dev.synod.patterns.queue.ClaimedTask;
import dev.synod.patterns.queue.Poll;
import dev.synod.patterns.queue.Settlement;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.Tasks;
import dev.synod.stores.h2.H2Tasks;
import dev.synod.stores.jdbc.Schema;
import dev.synod.stores.jdbc.Sql;
import dev.synod.stores.mariadb.MariadbTasks;
import dev.synod.stores.postgres.PostgresTaskSchema;
import dev.synod.stores.postgres.PostgresTasks;
import dev.synod.testing.Essential;
import dev.synod.testing.Large;
import dev.synod.testing.RequiresTool;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Essential
class TaskCommandTest {

  private static final Schema JOBS = Schema.named("jobs");

  private String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";

  private record Mail(String to) {}

  private Synod.Outcome task(String... arguments) {
    return Synod.run(
        Stream.concat(Stream.of("task", "--store", url, "--schema", "jobs"), Stream.of(arguments))
            .toArray(String[]::new));
  }

  private String out(String... arguments) {
    Synod.Outcome outcome = task(arguments);
    assertThat(outcome.status()).as(outcome.err()).isEqualTo(ExitStatus.DONE);
    return outcome.out();
  }

  private JsonNode json(String... arguments) {
    return JsonMapper.shared()
        .readTree(
            out(Stream.concat(Stream.of(arguments), Stream.of("--json")).toArray(String[]::new)));
  }

  private String error(String... arguments) {
    Synod.Outcome outcome = task(arguments);
    assertThat(outcome.status()).as(outcome.out()).isEqualTo(ExitStatus.BAD_INPUT);
    return outcome.err();
  }

  private DataSource h2() throws Exception {
    JdbcDataSource database = new JdbcDataSource();
    database.setURL(url);
    database.getConnection().close();
    return database;
  }

  private static TaskStore create(DataSource h2) {
    H2Tasks.createSchema(h2, JOBS);
    return H2Tasks.over(h2, JOBS);
  }

  /** Leaves three dead letters, of which the first blocks a waiting task. */
  private static void fill(TaskStore store) throws Exception {
    try (store) {
      Tasks<Mail> mails = TaskQueues.over(store).of("mail", Mail.class);
      store.transaction(connection -> {
        mails.in(connection).inOrderOf("ann").add("first", new Mail("ann@example.com"));
        mails.in(connection).inOrderOf("ann").add("second", new Mail("ann@example.com"));
        mails.in(connection).add("paper-1", new Mail("bob@example.com"));
        return mails.in(connection).add("paper-2", new Mail("eve@example.com"));
      });
      Duration lease = Duration.ofMinutes(5);
      for (ClaimedTask task :
          store.poll(new Poll("mail", List.of(), List.of(), lease, 10, 0)).claimed()) {
        String reason = task.key() == null ? "no paper" : "no such address";
        Settlement dead = new Settlement.Dead(task.lease(), true, reason);
        store.poll(new Poll("mail", List.of(dead), List.of(), lease, 0, 0));
      }
    }
  }

  private void operate(Callable<TaskStore> create) throws Exception {
    assertThat(error("list")).contains("--store: ", "db/synod/tasks/").hasLineCount(1);
    assertThat(error("retry", "mail", "--all", "--by", "ann")).contains("db/synod/tasks/");
    fill(create.call());

    assertThat(out("list")).containsPattern("mail +1 +\\d+ s +0 +3");
    assertThat(out("list", "mail", "--blocking"))
        .contains("first", "ann (blocked)", "no such address")
        .doesNotContain("paper");
    assertThat(out("show", "mail", "second"))
        .contains("Blocked by: dead letter first")
        .doesNotContain("example.com");
    assertThat(out("show", "mail", "first", "--payload")).contains("{to: \"ann@example.com\"}");
    assertThat(out("retry", "mail", "--reason", "paper", "--by", "bob: refilled"))
        .isEqualTo("2 of 2 tasks were retried\n");
    assertThat(out("cancel", "mail", "first", "--by", "bob: moved"))
        .isEqualTo("first was canceled\n");
    assertThat(out("list", "mail", "--state", "canceled")).contains("cancel by bob: moved");
    assertThat(out("list", "mail")).isEqualTo("No dead tasks match.\n");
  }

  @Test
  @Large
  void deadLettersAreResolvedOnH2() throws Exception {
    DataSource database = h2();
    operate(() -> create(database));
  }

  @Test
  @RequiresTool("pg_ctlcluster")
  void deadLettersAreResolvedOnPostgresql() throws Exception {
    try (PostgresServer server = PostgresServer.startInstalled()) {
      url = server.url("postgres");
      DataSource database = StoreUrl.store(url, Map.of()).dataSource();
      operate(() -> {
        PostgresTaskSchema.create(database, JOBS);
        return PostgresTasks.over(database, JOBS);
      });
    }
  }

  @Test
  @RequiresTool("mariadbd")
  void deadLettersAreResolvedOnMariadb() throws Exception {
    try (MysqlServer server = MysqlServer.mariadb()) {
      server.execute("", "create database shop", "create database jobs");
      url = server.url("shop") + "&user=root";
      DataSource database = StoreUrl.store(url, Map.of()).dataSource();
      operate(() -> {
        MariadbTasks.createSchema(database, JOBS);
        return MariadbTasks.over(database, JOBS);
      });
    }
  }

  @Test
  @Large
  void tasksThatAreDelayedOrBehindTheirKeyAreExplained() throws Exception {
    try (TaskStore store = create(h2())) {
      Tasks<Mail> mails = TaskQueues.over(store).of("mail", Mail.class);
      Mail mail = new Mail("ann@example.com");
      store.transaction(connection -> {
        mails.in(connection).inOrderOf("ann").after(Duration.ofDays(1)).add("delayed", mail);
        mails.in(connection).inOrderOf("ann").add("behind", mail);
        return mails.in(connection).add("unordered", mail);
      });
    }

    assertThat(out("list")).contains("Delayed tasks are not counted", "--state waiting");
    assertThat(out("show", "mail", "behind")).contains("Behind:     waiting task delayed");
    assertThat(out("show", "mail", "unordered")).doesNotContain("Behind");
    assertThat(out("list", "mail", "--key", "ann", "--state", "waiting")).contains("delayed");
  }

  @Test
  @Large
  void aTruncatedListSaysHowToContinue() throws Exception {
    fill(create(h2()));
    JsonNode page = json("list", "mail", "--limit", "2");
    String next = page.get("next").asString();

    assertThat(page.get("tasks").findValuesAsString("id")).containsExactly("first", "paper-1");
    assertThat(page.toString()).doesNotContain("example.com");
    assertThat(out("list", "mail", "--limit", "2")).contains("Pass --after " + next);
    assertThat(json("list", "mail", "--after", next).has("next")).isFalse();
    assertThat(json("list").at("/queues/0/dead").asInt()).isEqualTo(3);
    assertThat(out("list", "mial")).startsWith("No tasks are stored in queue \"mial\"");
  }

  @Test
  @Large
  void aCommandOpensOneSession() throws Exception {
    DataSource database = h2();
    fill(create(database));
    try (Connection own = database.getConnection()) {
      Sql.update(own, "create table sessions (opened boolean)");
      url += ";INIT=insert into sessions values (true)";

      out("list");
      out("show", "mail", "second", "--payload");
      out("retry", "mail", "--all", "--by", "ann");

      assertThat(Sql.numbers(own, "select count(*) from sessions")).containsExactly(3L);
    }
  }

  @Test
  @Large
  void everyActionOnAMisspelledQueueGivesAHint() throws Exception {
    fill(create(h2()));
    String hint = "No tasks are stored in queue \"mial\". Did you mean \"mail\"?";

    for (String line :
        List.of(
            "retry mial --all --by ann",
            "cancel mial --key a --by ann --json",
            "list mial --json")) {
      Synod.Outcome outcome = task(line.split(" ", -1));
      assertThat(outcome.status()).isEqualTo(ExitStatus.DONE);
      assertThat(outcome.err()).startsWith("Warning: " + hint);
    }
    for (String line :
        List.of(
            "show mial first", "retry mial first --by ann", "pause mial --by ann", "resume mial")) {
      assertThat(error(line.split(" ", -1))).contains(hint);
    }
    assertThat(task("retry", "mail", "--all", "--by", "ann").err()).isEmpty();
  }

  @Test
  @Large
  void anActionIsRejectedIfTheTaskHasChangedOrEnded() throws Exception {
    fill(create(h2()));
    String token = json("show", "mail", "first").get("token").asString();

    assertThat(json("retry", "mail", "first", "--token", token, "--by", "ann").toString())
        .isEqualTo("{\"applied\":1,\"changed\":0}");
    assertThat(error("cancel", "mail", "first", "--token", token, "--by", "bob"))
        .contains("has changed since it was read");
    out("cancel", "mail", "first", "--by", "bob");
    assertThat(error("retry", "mail", "first", "--by", "bob")).contains("a canceled task");
    assertThat(error("show", "mail", "third")).contains("\"third\" not found");
    assertThat(error("show", "no queue", "first")).contains("invalid queue name");
    assertThat(error("cancel", "saga/order", "--all", "--state", "waiting", "--by", "bob"))
        .contains("timers of sagas");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "show mail | task show: missing ID",
        "retry --by ann | task retry: missing QUEUE",
        "cancel mail --by ann | task cancel: missing ID. To select many tasks",
        "cancel mail --reason= --by ann | task cancel: missing ID",
        "cancel mail 17 | task cancel: missing --by",
        "cancel mail 17 --key ann --by ann | task cancel: --key does not apply to cancel with ID",
        "cancel mail --all --limit 5 --by ann | task cancel: --limit does not apply",
        "list --blocking | task list: --blocking does not apply to list without QUEUE",
        "pause --by ann | task pause: missing QUEUE",
        "pause mail | task pause: missing --by",
        "pause mail 17 --by ann | task pause: unexpected argument 17",
        "pause mail --key ann --by ann | task pause: --key does not apply to pause",
        "resume mail --all | task resume: --all does not apply to resume",
        "list mail --failing --key ann | task list: --key does not apply to list with --failing",
        "retry mail --all --failing --by ann | task retry: --failing does not apply",
        "list mail 17 | task list: unexpected argument 17",
        "list mail --limit 0 | task list: --limit: found 0, expected 1 to",
        "list mail --blocking --state waiting | task list: --blocking selects dead letters",
      })
  @Large
  void badArgumentsAreRejectedBeforeTheDatabaseIsOpened(String arguments, String message) {
    assertThat(error(arguments.split(" ", -1))).startsWith("synod: " + message);
  }

  @Test
  void errorsDoNotShowThePassword() {
    url += ";PASSWORD=secret";
    assertThat(error("list")).contains("--store: jdbc:h2:mem:").doesNotContain("secret");
    assertThat(Synod.run("task", "list", "--store", url, "--schema", "a;b").err())
        .startsWith("synod: --schema: Invalid schema name");
  }

  @Test
  @Large
  void aTaskWhoseWorkerHasCrashedCanBeCanceled() throws Exception {
    try (TaskStore store = create(h2())) {
      Tasks<Mail> mails = TaskQueues.over(store).of("mail", Mail.class);
      for (String id : List.of("live", "crashed")) {
        store.transaction(connection -> mails.in(connection).add(id, new Mail("ann")));
        Duration lease = id.equals("live") ? Duration.ofHours(1) : Duration.ZERO;
        store.poll(new Poll("mail", List.of(), List.of(), lease, 1, 0));
      }
    }

    out("cancel", "mail", "crashed", "--by", "ann");

    assertThat(out("list", "mail", "--state", "canceled")).contains("crashed");
    assertThat(error("cancel", "mail", "live", "--by", "ann")).contains("until its lease expires");
    assertThat(out("cancel", "mail", "--all", "--state", "running", "--by", "ann"))
        .contains("still leased");
    assertThat(error("cancel", "saga/order", "--all", "--state", "running", "--by", "ann"))
        .contains("timers of sagas");
  }
}
