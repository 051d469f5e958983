package dev.synod.cli.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.Synod;
import dev.synod.cli.terminal.ExitStatus;
import dev.synod.cli.terminal.Interrupt;
import dev.synod.cli.terminal.Progress;
import dev.synod.cli.terminal.Terminal;
import dev.synod.fixtures.PostgresDatabase;
import dev.synod.fixtures.PostgresServer;
import dev.synod.patterns.host.JvmHost;
import dev.synod.patterns.queue.MemoryTaskStore;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.queue.TaskStore.Resolution;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.task.TaskFilter;
import dev.synod.patterns.task.TaskOperator;
import dev.synod.stores.postgres.PostgresTaskSchema;
import dev.synod.stores.postgres.PostgresTasks;
import dev.synod.testing.Large;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;

/** Bulk actions on many tasks: their sessions, failures, interrupts and progress. */
@Large
class LongOperationTest {

  private static final int TASKS = 120;

  private PostgresDatabase database;

  private static void fill(TaskStore store) throws Exception {
    List<NewTask> tasks =
        IntStream.range(0, TASKS)
            .mapToObj(id -> new NewTask("mail", "t" + id, null, Bytes.utf8(""), Duration.ZERO))
            .toList();
    store.transaction(connection -> store.add(connection, tasks));
  }

  /** Creates the tasks, with a trigger that runs a statement when one of them is changed. */
  private void create(String statement) throws Exception {
    database = PostgresServer.unforced().newDatabase();
    DataSource source = StoreUrl.store(database.url(), Map.of()).dataSource();
    PostgresTaskSchema.create(source);
    try (TaskStore store = PostgresTasks.over(source)) {
      fill(store);
    }
    database.execute(
        "create sequence changes",
        "create table sessions (pid integer)",
        "create function on_change() returns trigger language plpgsql as $$ begin %s; return new;"
                .formatted(statement)
            + " end $$",
        "create trigger on_change before update on synod_task for each row"
            + " when (new.state = 3) execute function on_change()");
  }

  private Synod.Outcome cancelAll(Interrupt interrupt) {
    String arguments = "task cancel mail --all --state waiting --by ann --store " + database.url();
    return Synod.run(Map.of(), interrupt, arguments.split(" ", -1));
  }

  private int canceled() {
    return Integer.parseInt(database.value("select count(*) from synod_task where state = 3"));
  }

  @Test
  void aBulkActionSharesTwoSessionsWithItsNotifications() throws Exception {
    create("insert into sessions values (pg_backend_pid())");

    assertThat(cancelAll(Interrupt.none()).out()).isEqualTo("120 of 120 tasks were canceled\n");
    assertThat(database.value("select count(distinct pid) from sessions")).isIn("1", "2");
  }

  @Test
  void aBulkActionContinuesAfterItsSessionIsTerminated() throws Exception {
    create(
        "if nextval('changes') in (30, 90) then perform pg_terminate_backend(pg_backend_pid());"
            + " end if");

    Synod.Outcome outcome = cancelAll(Interrupt.none());

    assertThat(outcome.out()).as(outcome.err()).isEqualTo("120 of 120 tasks were canceled\n");
    assertThat(outcome.err()).hasLineCount(2).contains("connection to the database was lost");
    assertThat(canceled()).isEqualTo(TASKS);
  }

  @Test
  void aLastingFailureIsOneLineThatSaysHowFarTheActionCame() throws Exception {
    create("if nextval('changes') > 30 then raise 'disk full' using hint = 'Add one.'; end if");

    Synod.Outcome outcome = cancelAll(Interrupt.none());

    assertThat(outcome.status()).isEqualTo(ExitStatus.BAD_INPUT);
    assertThat(outcome.err())
        .hasLineCount(1)
        .contains("disk full Hint: Add one.", "30 tasks, and possibly one more, had been canceled")
        .doesNotContain("u000a");
    assertThat(canceled()).isEqualTo(30);
  }

  @Test
  void anInterruptStopsABulkActionAndReportsWhatWasDone() throws Exception {
    create("null");

    Synod.Outcome outcome = cancelAll(Interrupt.when(() -> canceled() >= 3));

    assertThat(outcome.status()).isEqualTo(ExitStatus.INTERRUPTED);
    assertThat(outcome.out()).contains("3 of 3 tasks were canceled", "more tasks may match");
    assertThat(canceled()).isEqualTo(3);
  }

  @Test
  void progressGoesToStandardErrorOnly() throws Exception {
    TaskStore store = new MemoryTaskStore(new JvmHost());
    fill(store);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    Terminal terminal = new Terminal(new PrintStream(out), new PrintStream(err), Map.of(), true);
    AtomicLong nanos = new AtomicLong();
    Progress progress = new Progress(terminal, () -> nanos.addAndGet(10_000_000_000L));
    ReusedConnections unused = new ReusedConnections(new JdbcDataSource());
    TaskScans scans =
        new TaskScans(
            TaskOperator.over(store),
            new LongOperation(unused, terminal, progress, Interrupt.none()));
    TaskFilter waiting = TaskFilter.of("mail", TaskState.WAITING);

    scans.list(waiting.withKey("ann"), 0, 1);
    scans.decide(waiting, Resolution.CANCEL, "ann");
    terminal.flush();

    assertThat(err.toString(StandardCharsets.UTF_8))
        .contains("Tasks: 50 read (10 s elapsed)\n", " read, 120 canceled (");
    assertThat(out.size()).isZero();
  }
}
