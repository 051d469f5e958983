package dev.synod.stores.mariadb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.fixtures.MysqlServer;
import dev.synod.patterns.conformance.TaskDurabilityContract;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.stores.jdbc.Sql;
import dev.synod.testing.DiskStall;
import dev.synod.testing.Essential;
import dev.synod.testing.RequiresTool;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Without a binary log, InnoDB shows a commit before it has written the redo log. */
@RequiresTool({"mariadbd", "mariadb-install-db", "my_print_defaults", "strace"})
@ParameterizedClass
@MethodSource("servers")
@Essential
class MariadbTaskDurabilityTest implements TaskDurabilityContract {
  /** A stalled update of the statistics would block all readers. */
  private static final String QUIET = "--innodb-stats-persistent=0";

  private final MysqlServer server;
  private TaskDatabase database;

  MariadbTaskDurabilityTest(MysqlServer server) {
    this.server = server;
  }

  static Stream<MysqlServer> servers() {
    return Stream.concat(
        Stream.of(MysqlServer.mariadb(QUIET)), MysqlServer.mysql(QUIET, "--skip-log-bin").stream());
  }

  @BeforeEach
  void open() throws SQLException {
    // Every call that the stall blocks holds a connection. A call that has none yet at the crash
    // would wait for the pool's timeout.
    database =
        TaskDatabase.open(
            server,
            pool -> {
              pool.setMaximumPoolSize(32);
              pool.setMinimumIdle(32);
            });
  }

  @AfterEach
  void close() {
    database.close();
  }

  @Override
  public TaskStore store() {
    return database.store();
  }

  @Override
  public Connection connection() throws SQLException {
    return database.begin(Connection.TRANSACTION_READ_COMMITTED);
  }

  @Override
  public DiskStall stallLog() {
    return server.stallLog();
  }

  @Override
  public void restart() {
    server.killAndRestart();
    database.pool().getHikariPoolMXBean().softEvictConnections();
  }

  @Test
  void lookupsLeaveNoRowsAndWorkInReadOnlyTransactions() throws SQLException {
    add(task("a"));
    stored("a");
    try (Connection connection = connection()) {
      Sql.update(connection, "start transaction read only");
      assertThat(store().find(connection, QUEUE, "a")).isPresent();
      connection.commit();
      connection.setReadOnly(true);
      assertThat(store().find(connection, QUEUE, "a")).isPresent();
      assertThat(Sql.numbers(connection, "select seq from synod_task_payload")).hasSize(1);
    }
  }
}
