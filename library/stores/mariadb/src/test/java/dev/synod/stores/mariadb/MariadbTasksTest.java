package dev.synod.stores.mariadb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.fixtures.MysqlServer;
import dev.synod.fixtures.UsesSharedServer;
import dev.synod.patterns.conformance.TaskDispatchContract;
import dev.synod.patterns.conformance.TaskHandlerContract;
import dev.synod.patterns.conformance.TaskPollContract;
import dev.synod.patterns.conformance.TaskStoreContract;
import dev.synod.patterns.queue.TaskLease;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.stores.jdbc.Sql;
import dev.synod.testing.Essential;
import dev.synod.testing.RequiresTool;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

@RequiresTool({"mariadbd", "mariadb-install-db", "my_print_defaults"})
@ParameterizedClass(autoCloseArguments = false)
@MethodSource("dev.synod.fixtures.MysqlServer#ofEachDistribution")
@UsesSharedServer
@Essential
class MariadbTasksTest
    implements TaskStoreContract, TaskDispatchContract, TaskPollContract, TaskHandlerContract {
  private final MysqlServer server;
  private TaskDatabase database;

  MariadbTasksTest(MysqlServer server) {
    this.server = server;
  }

  @BeforeEach
  void open() throws SQLException {
    database = TaskDatabase.open(server);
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
  public TaskStore storeOver(UnaryOperator<DataSource> wrapper) {
    return MariadbTasks.over(wrapper.apply(database.pool()));
  }

  @Override
  public Connection connection() throws SQLException {
    return database.begin(Connection.TRANSACTION_READ_COMMITTED);
  }

  @Test
  void aKeyKeepsItsOrderWhenItsRowsWereCopiedWithoutTheCounter() throws Exception {
    add(task("earlier", "key"));
    long copied = stored("earlier").sequence() + 1_000;
    execute("delete from synod_task_payload");
    execute("insert into synod_task_payload values ('orders', 'earlier', " + copied + ", 0, '')");
    execute("update synod_task set seq = " + copied);

    add(task("later", "key"));

    claimOnly("earlier");
  }

  @Test
  void tokensRiseAfterTheirCounterIsRestoredToAnEarlierValue() throws Exception {
    add(task("a", "key"), task("b", "key"));
    TaskLease first = claimOnly("a");
    finish(first);

    execute("update synod_task_queue set token = 0");

    assertThat(claimOnly("b").token()).isGreaterThan(first.token());
  }

  private void execute(String sql) throws Exception {
    store().transaction(connection -> Sql.update(connection, sql));
  }
}
