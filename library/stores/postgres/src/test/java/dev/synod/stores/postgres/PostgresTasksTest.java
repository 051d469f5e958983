package dev.synod.stores.postgres;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.fixtures.UsesSharedServer;
import dev.synod.patterns.conformance.TaskDispatchContract;
import dev.synod.patterns.conformance.TaskStoreContract;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.stores.jdbc.Schema;
import dev.synod.stores.jdbc.Sql;
import dev.synod.testing.Essential;
import dev.synod.testing.Large;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@UsesSharedServer
@Large
@Essential
class PostgresTasksTest implements TaskStoreContract, TaskDispatchContract {
  private final PostgresTasks store = open();

  private static PostgresTasks open() {
    TaskDatabase.reset(Schema.DEFAULT);
    return PostgresTasks.over(SharedEngine.pool());
  }

  @AfterEach
  void close() {
    store.close();
  }

  @Override
  public TaskStore store() {
    return store;
  }

  @Override
  public Connection connection() throws SQLException {
    return TaskDatabase.begin(SharedEngine.pool());
  }

  @Override
  public boolean notifies() {
    return true;
  }

  @Test
  void aStatementOfAnotherThreadCanBeCanceled() throws Exception {
    // A late cancellation must not reach the next user of a pooled connection.
    try (Connection connection = SharedEngine.engine().dataSource().getConnection()) {
      FutureTask<?> hung = new FutureTask<>(() -> Sql.numbers(connection, "select pg_sleep(100)"));
      Thread.ofPlatform().start(hung);

      await(
          "the statement ends",
          () -> {
            store.cancelStatement(connection);
            return hung.isDone();
          });

      assertThatThrownBy(hung::get).hasMessageContaining("canceling statement");
    }
  }
}
