package dev.synod.stores.mariadb;

import dev.synod.fixtures.MysqlServer;
import dev.synod.fixtures.UsesSharedServer;
import dev.synod.patterns.conformance.StoredData;
import dev.synod.patterns.conformance.StoredDataContract;
import dev.synod.patterns.conformance.StoredDispatch;
import dev.synod.patterns.conformance.StoredDispatchContract;
import dev.synod.patterns.conformance.StoredPayloads;
import dev.synod.patterns.conformance.StoredPayloadsContract;
import dev.synod.patterns.conformance.StoredRuns;
import dev.synod.patterns.conformance.StoredRunsContract;
import dev.synod.patterns.conformance.StoredTasks;
import dev.synod.patterns.conformance.StoredTasksContract;
import dev.synod.patterns.conformance.StoredTransactionsContract;
import dev.synod.patterns.conformance.TaskUpgradeContract;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.testing.Essential;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mariadb.jdbc.MariaDbDataSource;

/** Tables and procedures of the first format, with and without the script of this version. */
@RequiresTool({"mariadbd", "mariadb-install-db", "my_print_defaults"})
@UsesSharedServer
@Essential
class MariadbStoredDataTest {

  private static final String DATABASE = "stored";

  private MariaDbDataSource connections;

  @BeforeEach
  void create() throws SQLException {
    MysqlServer.shared()
        .administer("drop database if exists " + DATABASE, "create database " + DATABASE);
    connections = MysqlServer.shared().source(DATABASE);
  }

  private void load(String dump) throws IOException, SQLException {
    try (InputStream file = MariadbStoredDataTest.class.getResourceAsStream(dump);
        Connection connection = connections.getConnection();
        Statement statement = connection.createStatement()) {
      byte[] text = Objects.requireNonNull(file).readAllBytes();
      String script = new String(text, StandardCharsets.UTF_8).replace("DELIMITER //\n", "");
      for (String sql : script.split("\n//\n")) {
        statement.execute(sql);
      }
    }
  }

  @Nested
  class Format1 implements StoredDataContract {
    private MariadbStore store;

    String recording() {
      return "format-1.sql";
    }

    @BeforeEach
    void open() throws IOException, SQLException {
      load(recording());
      upgrade();
      store = MariadbStore.over(connections);
    }

    void upgrade() {}

    @AfterEach
    void close() {
      store.close();
    }

    @Override
    public CoordinationStore store() {
      return store;
    }

    /** The server's time passes by itself. */
    @Override
    public void tick() {}
  }

  @Nested
  class Format1AfterTheScript extends Format1 {
    @Override
    void upgrade() {
      MariadbStore.createSchema(connections);
    }
  }

  @Nested
  class Release43871858 extends Format1 implements StoredTransactionsContract {
    @Override
    public boolean describesRequests() {
      return true;
    }

    @Override
    String recording() {
      return "format-1-43871858.sql";
    }
  }

  @Nested
  class Release43871858AfterTheScript extends Release43871858 {
    @Override
    void upgrade() {
      MariadbStore.createSchema(connections);
    }
  }

  @Nested
  class Release0a254c921 extends Release43871858 {
    @Override
    String recording() {
      return "format-1-0a254c921.sql";
    }
  }

  @Nested
  class Releaseedf431041 extends Release43871858 {
    @Override
    String recording() {
      return "format-1-edf431041.sql";
    }
  }

  @Nested
  class Release97bf3545d extends Release43871858 {
    @Override
    String recording() {
      return "format-1-97bf3545d.sql";
    }
  }

  @Nested
  class Release0a254c921AfterTheScript extends Release43871858AfterTheScript {
    @Override
    String recording() {
      return "format-1-0a254c921.sql";
    }
  }

  @Nested
  class Releaseedf431041AfterTheScript extends Release43871858AfterTheScript {
    @Override
    String recording() {
      return "format-1-edf431041.sql";
    }
  }

  @Nested
  class Release97bf3545dAfterTheScript extends Release43871858AfterTheScript {
    @Override
    String recording() {
      return "format-1-97bf3545d.sql";
    }
  }

  /** What commit 43871858 writes. */
  @Nested
  class Tasks1 implements StoredTasksContract {
    private MariadbStore store;
    private TaskStore tasks;

    String recording() {
      return "tasks-1.sql";
    }

    @BeforeEach
    void open() throws IOException, SQLException {
      load(recording());
      upgrade();
      store = MariadbStore.over(connections);
      tasks = MariadbTasks.over(connections);
    }

    void upgrade() {}

    @AfterEach
    void close() {
      tasks.close();
      store.close();
    }

    @Override
    public CoordinationStore store() {
      return store;
    }

    @Override
    public TaskStore tasks() {
      return tasks;
    }
  }

  @Nested
  class Tasks1AfterTheScripts extends Tasks1 {
    @Override
    void upgrade() {
      createSchemas();
    }

    @Test
    void theTablesHaveEveryNewFeature() throws Exception {
      TaskUpgradeContract.useEveryFeature(tasks());
    }
  }

  @Nested
  class Tasks0a254c921 extends Tasks1 implements StoredDispatchContract {
    @Override
    String recording() {
      return "tasks-1-0a254c921.sql";
    }
  }

  @Nested
  class Tasksedf431041 extends Tasks0a254c921 implements StoredPayloadsContract {
    @Override
    String recording() {
      return "tasks-1-edf431041.sql";
    }
  }

  @Nested
  class Tasks97bf3545d extends Tasksedf431041 implements StoredRunsContract {
    @Override
    String recording() {
      return "tasks-1-97bf3545d.sql";
    }
  }

  @Nested
  class Tasks0a254c921AfterTheScripts extends Tasks0a254c921 {
    @Override
    void upgrade() {
      createSchemas();
    }
  }

  @Nested
  class Tasksedf431041AfterTheScripts extends Tasksedf431041 {
    @Override
    void upgrade() {
      createSchemas();
    }
  }

  @Nested
  class Tasks97bf3545dAfterTheScripts extends Tasks97bf3545d {
    @Override
    void upgrade() {
      createSchemas();
    }
  }

  private void createSchemas() {
    MariadbStore.createSchema(connections);
    MariadbTasks.createSchema(connections);
  }

  private static String script(String name) throws IOException {
    try (InputStream file = MariadbStore.class.getResourceAsStream(name)) {
      return new String(Objects.requireNonNull(file).readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Test
  @Tag("recording")
  void recordTheTasksOfThisVersion() throws Exception {
    createSchemas();
    try (MariadbStore store = MariadbStore.over(connections);
        TaskStore tasks = MariadbTasks.over(connections);
        Connection connection = connections.getConnection()) {
      StoredTasks.write(store, tasks);
      StoredDispatch.write(tasks);
      StoredPayloads.write(tasks);
      StoredRuns.write(store, tasks);
      StoredDispatch.moveToTheFuture(connection);
      StoredTasks.moveToTheFuture(connection);
      StringBuilder dump =
          new StringBuilder(script("schema.sql"))
              .append(script("/db/synod/tasks/mysql/R__synod_tasks.sql"))
              .append(script("/db/synod/tasks/mysql/afterMigrate__synod_tasks_dispatch.sql"))
              .append(StoredData.dump(connection, "x'%s'", "\n//\n"));
      for (String table : List.of("synod_task_payload", "synod_task", "synod_task_queue")) {
        dump.append(StoredData.rows(connection, table, "x'%s'", "\n//\n"));
      }
      dump.append(StoredDispatch.dump(connection, "x'%s'", "\n//\n"));
      Files.writeString(Path.of("target", "tasks.sql"), dump);
    }
  }

  @Test
  @Tag("recording")
  void recordWhatThisVersionWrites() throws Exception {
    MariadbStore.createSchema(connections);
    try (MariadbStore store = MariadbStore.over(connections);
        Connection connection = connections.getConnection()) {
      StoredData.write(store);
      StoredData.moveToTheFuture(connection);
      Files.writeString(
          Path.of("target", "format.sql"),
          script("schema.sql") + StoredData.dump(connection, "x'%s'", "\n//\n"));
    }
  }
}
