package dev.synod.stores.mariadb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.fixtures.MysqlServer;
import dev.synod.fixtures.UsesSharedServer;
import dev.synod.patterns.conformance.TaskStoreUnderTest;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.stores.jdbc.Sql;
import dev.synod.testing.RequiresTool;
import java.sql.Connection;
import java.sql.SQLException;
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
