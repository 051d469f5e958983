package dev.synod.stores.mariadb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.fixtures.MysqlServer;
import dev.synod.fixtures.UsesSharedServer;
import dev.synod.patterns.conformance.TaskStoreUnderTest;
import dev.synod.patterns.queue.Dispatch;
import dev.synod.patterns.queue.Lane;
import dev.synod.patterns.queue.Poll;
import dev.synod.patterns.queue.RateLimit;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.stores.jdbc.Sql;
import dev.synod.testing.RequiresTool;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The rows that a claim reads. The property {@code synod.tasks.rows} sets the size of the table.
 */
@RequiresTool({"mariadbd", "mariadb-install-db", "my_print_defaults"})
@ParameterizedClass(autoCloseArguments = false)
@MethodSource("dev.synod.fixtures.MysqlServer#ofEachDistribution")
@UsesSharedServer
class MariadbTaskCostTest implements TaskStoreUnderTest {
  private static final int ROWS = Integer.getInteger("synod.tasks.rows", 8_192);

  private final MysqlServer server;
  private TaskDatabase database;

  MariadbTaskCostTest(MysqlServer server) {
    this.server = server;
  }

  @BeforeEach
  void open() throws SQLException {
    database = TaskDatabase.open(server, config -> config.setMaximumPoolSize(1));
  }

  @AfterEach
  void close() {
    database.close();
    server.administer("truncate " + TaskDatabase.NAME + ".synod_task");
  }

  @Override
  public TaskStore store() {
    return database.store();
  }

  @Override
  public Connection connection() throws SQLException {
    return database.begin(Connection.TRANSACTION_REPEATABLE_READ);
  }

  @Test
  void aClaimDoesNotReadWaitingDelayedBlockedOrFinishedTasks() throws SQLException {
    add(task("a", "key"), task("b", "key"));
    String future = "4000000000000000";
    String copy =
        "insert into synod_task select seq + %d, queue, task_id, task_key, line_key, follows,"
            + " state, attempts, token, added_at, since, due_at, wake_at, note, payload_bytes,"
            + " lane, slot from synod_task where seq >= 1e9";
    String due = MariadbDialect.NOW;
    server.administer(
        "use " + TaskDatabase.NAME,
        ("insert into synod_task (seq, queue, task_id, task_key, line_key, state, wake_at,"
                + " added_at, since, due_at, note, payload_bytes) values"
                + " (1e9, '%1$s', 'due', null, null, 'WAITING', %2$s, 0, 0, %2$s, '', 0),"
                + " (1e9 + 1, '%1$s', 'late', null, null, 'WAITING', %3$s, 0, %3$s, %3$s, '', 0),"
                + " (1e9 + 2, '%1$s', 'parked', 'key', 'key', 'WAITING', null, 0, 0, %2$s, '', 0),"
                + " (1e9 + 3, '%1$s', 'done', 'key', null, 'COMPLETED', null, 0, 0, 0, '', 0)")
            .formatted(QUEUE, due, future));
    Stream.iterate(4, rows -> rows < ROWS, rows -> 2 * rows)
        .forEach(rows -> server.administer("use " + TaskDatabase.NAME, copy.formatted(rows)));
    long before = reads();

    var first = poll(1, LONG).claimed().getFirst().lease();
    assertThat(complete(first)).isTrue();
    assertThat(ids(poll(1, LONG).claimed())).containsExactly("b");
    assertThat(store().queues()).containsExactly(QUEUE);

    assertThat(reads() - before).isBetween(1L, 100L);
  }

  @Test
  void aClaimByLanesReadsNeitherABacklogNorTheTenantsWithDelayedTasks() throws SQLException {
    insertMany(1, "'500busy'", "'500busy'", "1");
    insertMany(2, "'500'", "'500'", "1");
    insertMany(3, "concat('400', n)", "''", "4000000000000000");
    committed(connection -> store().add(connection, List.of(task("quiet")), new Lane(0, "quiet")));
    long before = reads();

    assertThat(ids(poll(3, LONG).claimed())).containsExactly("2/0", "1/0", "quiet");
    assertThat(store().outlook(List.of(QUEUE, "empty"))).hasSize(2);

    assertThat(reads() - before).isBetween(1L, 100L);
  }

  @Test
  void anOutlookDoesNotReadFinishedTasks() throws SQLException {
    insertMany(1, "'500'", "'500'", "null");
    server.administer("update " + TaskDatabase.NAME + ".synod_task set state = 'COMPLETED'");
    long before = reads();

    assertThat(store().outlook(List.of(QUEUE)).get(QUEUE).oldestFinished()).isPresent();

    assertThat(reads() - before).isBetween(1L, 20L);
  }

  @Test
  void pausedAndRateLimitedPollsDoNotWaitForTheLockOfTheQueue() throws SQLException {
    add(task("a"), task("b"));
    Poll poll = new Poll(QUEUE, List.of(), List.of(), LONG, 9, 0);
    Dispatch limited = new Dispatch(poll, List.of(), Optional.of(new RateLimit(1, LONG)));
    assertThat(store().dispatch(limited).lanes()).hasSize(1);
    try (Connection locker = server.source(TaskDatabase.NAME).getConnection()) {
      locker.setAutoCommit(false);
      Sql.numbers(locker, "select token from synod_task_queue for update");

      assertThat(store().dispatch(limited).lanes()).isEmpty();
      store().pause(QUEUE, "ann");
      assertThat(store().dispatch(Dispatch.of(poll)).paused()).isTrue();
    }
  }

  /** Inserts waiting tasks. The arguments after the first are expressions of the number n. */
  private void insertMany(int group, String lane, String slot, String wakeAt) {
    server.administer(
        "use " + TaskDatabase.NAME,
        ("insert into synod_task (seq, queue, task_id, lane, slot, wake_at, added_at, since,"
                + " due_at, note, payload_bytes) with recursive d (i) as (select 0 union all"
                + " select i + 1 from d where i < 49) select %1$s * 1e9 + n, '%2$s',"
                + " concat('%1$s/', n), %3$s, %4$s, %5$s, 0, 0, 0, '', 0"
                + " from (select 50 * a.i + b.i as n from d a, d b) numbers")
            .formatted(group, QUEUE, lane, slot, wakeAt),
        "insert into synod_task_payload values ('%s', '%s/0', 0, 0, '')".formatted(QUEUE, group));
  }

  /** The pool has one session, so its counters cover all calls of the store. */
  private long reads() throws SQLException {
    try (Connection connection = database.pool().getConnection()) {
      return Sql.query(
              connection, "show session status like 'Handler_read%'", row -> row.getLong(2))
          .stream()
          .mapToLong(Long::longValue)
          .sum();
    }
  }
}
