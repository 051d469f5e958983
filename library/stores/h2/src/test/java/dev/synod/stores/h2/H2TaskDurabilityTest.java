package dev.synod.stores.h2;

import dev.synod.patterns.conformance.TaskDurabilityContract;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.testing.DiskStall;
import dev.synod.testing.RequiresTool;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** H2 shows a commit before it has written it to the file. */
@RequiresTool("strace")
class H2TaskDurabilityTest implements TaskDurabilityContract {
  @TempDir private Path directory;
  private H2Server server;
  private H2Tasks store;

  @BeforeEach
  void open() {
    server = new H2Server(directory);
    H2Tasks.createSchema(server.dataSource());
    store = H2Tasks.over(server.dataSource());
  }

  @AfterEach
  void close() {
    store.close();
    server.close();
  }

  @Override
  public TaskStore store() {
    return store;
  }

  @Override
  public Connection connection() throws SQLException {
    Connection connection = server.dataSource().getConnection();
    connection.setAutoCommit(false);
    return connection;
  }

  @Override
  public DiskStall stallLog() {
    return server.stallLog();
  }

  @Override
  public void restart() {
    close();
    open();
  }
}
