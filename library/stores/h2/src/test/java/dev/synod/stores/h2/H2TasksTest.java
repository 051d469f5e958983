package dev.synod.stores.h2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.conformance.TaskDispatchContract;
import dev.synod.patterns.conformance.TaskHandlerContract;
import dev.synod.patterns.conformance.TaskPollContract;
import dev.synod.patterns.conformance.TaskStoreContract;
import dev.synod.patterns.queue.TaskLease;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.store.StoreException;
import dev.synod.stores.jdbc.Schema;
import dev.synod.stores.jdbc.Sql;
import dev.synod.testing.Essential;
import dev.synod.testing.Large;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcConnectionPool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Large
@Essential
class H2TasksTest
    implements TaskStoreContract, TaskDispatchContract, TaskPollContract, TaskHandlerContract {
  private JdbcConnectionPool pool;
  private H2Tasks store;

  @BeforeEach
  void open() throws SQLException {
    pool = JdbcConnectionPool.create("jdbc:h2:mem:tasks;LOCK_TIMEOUT=60000", "owner", "");
    pool.setMaxConnections(30);
    H2Tasks.createSchema(pool, Schema.named("Tasks"));
    store = H2Tasks.over(pool, Schema.named("Tasks"));
    try (Connection connection = pool.getConnection()) {
      Sql.update(connection, "create table effect (id int)");
    }
  }

  @AfterEach
  void close() throws SQLException {
    store.close();
    try (Connection connection = pool.getConnection()) {
      Sql.update(connection, "drop all objects");
    }
    pool.dispose();
  }

  @Override
  public TaskStore store() {
    return store;
  }

  @Override
  public TaskStore storeOver(UnaryOperator<DataSource> wrapper) {
    return H2Tasks.over(wrapper.apply(pool), Schema.named("Tasks"));
  }

  @Override
  public Connection connection() throws SQLException {
    Connection connection = pool.getConnection();
    connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
    connection.setAutoCommit(false);
    return connection;
  }

  /** The number 1 is free, and 2 belongs to a task. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void anIdentityThatIsBehindTheRowsIsRejectedWithItsRepair(int next) throws Exception {
    add(task("deleted"), task("earlier", "key"));
    cancel("deleted");
    store.cleanUp(QUEUE, Duration.ZERO, 1);
    execute("alter table \"Tasks\".synod_task alter column seq restart with " + next);

    try (Connection autoCommitting = pool.getConnection()) {
      String message =
          assertThatThrownBy(() -> store.add(autoCommitting, List.of(task("later", "key"))))
              .isInstanceOf(StoreException.class)
              .actual()
              .getMessage();
      execute(message.substring(message.indexOf("alter table")));
    }

    add(task("later", "key"));
    claimOnly("earlier");
  }

  @Test
  void tokensRiseAfterTheirCounterIsRestoredToAnEarlierValue() throws Exception {
    add(task("a", "key"), task("b", "key"));
    TaskLease first = claimOnly("a");
    finish(first);

    execute("update \"Tasks\".synod_task_queue set token = 0");

    assertThat(claimOnly("b").token()).isGreaterThan(first.token());
  }

  private void execute(String sql) throws Exception {
    store().transaction(connection -> Sql.update(connection, sql));
  }

  @Test
  void aUserWhoCanOnlyReadCanLookUpATask() throws Exception {
    add(task("a"));
    execute("create user reader password ''; grant select on schema \"Tasks\" to reader");

    try (Connection reader = DriverManager.getConnection("jdbc:h2:mem:tasks", "reader", "")) {
      assertThat(store.find(reader, QUEUE, "a")).isPresent();
    }
  }

  /** H2 caches the results of queries, and the insert is part of one. */
  @Test
  void anIdenticalAdditionRunsAgainAfterARollback() throws SQLException {
    try (Connection connection = connection()) {
      for (int round = 0; round < 3; round++) {
        connection.rollback();
        assertThat(store.add(connection, List.of(task("a"), task("a"))))
            .containsExactly(true, false);
      }
      connection.commit();
    }
    claimOnly("a");
  }
}
