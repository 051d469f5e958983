package dev.synod.stores.postgres;

import dev.synod.fixtures.PostgresServer;
import dev.synod.fixtures.UsesSharedServer;
import dev.synod.patterns.conformance.TaskDurabilityContract;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.stores.jdbc.Schema;
import dev.synod.testing.DiskStall;
import dev.synod.testing.RequiresTool;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.postgresql.ds.PGSimpleDataSource;

/** PostgreSQL shows a commit before it is durable if its session has asked for that. */
@RequiresTool("strace")
@UsesSharedServer
class PostgresTaskDurabilityTest implements TaskDurabilityContract {
  private final PostgresServer engine = StoreDatabase.start();
  private final PostgresTasks store = open("on");
  private final PostgresTasks asynchronous = open("off");

  private PostgresTasks open(String synchronousCommit) {
    PGSimpleDataSource database = engine.dataSource();
    database.setOptions("-c synchronous_commit=" + synchronousCommit);
    PostgresTaskSchema.create(database);
    return PostgresTasks.over(database, new PostgresOptions(LONG, false), Schema.DEFAULT);
  }

  @AfterEach
  void close() {
    store.close();
    asynchronous.close();
    engine.close();
  }

  @Override
  public TaskStore store() {
    return store;
  }

  @Override
  public Connection connection() throws SQLException {
    return TaskDatabase.begin(engine.dataSource());
  }

  @Override
  public DiskStall stallLog() {
    return engine.stallLog();
  }

  @Override
  public TaskStore unflushedClient() {
    return asynchronous;
  }

  @Override
  public void restart() {
    engine.killAndRestart();
  }
}
