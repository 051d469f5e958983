package dev.synod.stores.postgres;

import dev.synod.patterns.conformance.TaskStoreContract;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.stores.jdbc.Schema;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;

class PostgresTasksTest implements TaskStoreContract {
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
}
