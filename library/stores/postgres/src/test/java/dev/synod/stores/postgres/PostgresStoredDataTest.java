package dev.synod.stores.postgres;

import static org.assertj.core.api.Assertions.assertThat;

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
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.testing.Essential;
import dev.synod.testing.Integration;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/** Tables and functions of the first format, with and without the script of this version. */
@UsesSharedServer
@Integration
@Essential
class PostgresStoredDataTest {

  private static final String SCHEMA = "stored";

  private final PGSimpleDataSource connections = SharedEngine.engine().dataSource();

  @BeforeEach
  void create() {
    StoreDatabase.execute(
        connections, "drop schema if exists %1$s cascade; create schema %1$s".formatted(SCHEMA));
    connections.setCurrentSchema(SCHEMA);
  }

  private void load(String dump) throws IOException {
    StoreDatabase.execute(connections, read(dump));
  }

  private static String read(String dump) throws IOException {
    try (InputStream script = PostgresStoredDataTest.class.getResourceAsStream(dump)) {
      byte[] text = Objects.requireNonNull(script).readAllBytes();
      return new String(text, StandardCharsets.UTF_8);
    }
  }

  @Nested
  class Format1 implements StoredDataContract {
    private PostgresStore store;

    String recording() {
      return "format-1.sql";
    }

    @BeforeEach
    void open() throws IOException {
      load(recording());
      upgrade();
      store = PostgresStore.over(connections, PostgresOptions.DEFAULT);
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
      PostgresSchema.create(connections);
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
      PostgresSchema.create(connections);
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
    private PostgresStore store;
    private TaskStore tasks;

    String recording() {
      return "tasks-1.sql";
    }

    @BeforeEach
    void open() throws IOException {
      load(recording());
      upgrade();
      store = PostgresStore.over(connections, PostgresOptions.DEFAULT);
      tasks = PostgresTasks.over(connections);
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
  }

  /** A released instance replaces the functions that differ from its own whenever it starts. */
  @Test
  void theReleasedTaskFunctionsAreUnchanged() throws IOException {
    assertThat(read("tasks-1.sql"))
        .contains(PostgresSchema.withPlainLiterals(PostgresTaskSchema.source()));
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
    PostgresSchema.create(connections);
    PostgresTaskSchema.create(connections);
  }

  @Test
  @Tag("recording")
  void recordTheTasksOfThisVersion() throws Exception {
    createSchemas();
    try (PostgresStore store = PostgresStore.over(connections, PostgresOptions.DEFAULT);
        TaskStore tasks = PostgresTasks.over(connections);
        Connection connection = connections.getConnection()) {
      StoredTasks.write(store, tasks);
      StoredDispatch.write(tasks);
      StoredPayloads.write(tasks);
      StoredRuns.write(store, tasks);
      StoredDispatch.moveToTheFuture(connection);
      StoredData.moveToTheFuture(connection);
      StoreDatabase.execute(
          connections,
          """
          update synod_task set due_at = '2200-01-01Z' where due_at > now() + interval '1 hour';
          update synod_task set ready_at = due_at where ready_at > now() + interval '1 hour';
          update synod_task set lease_end = '2200-01-01Z' where lease_end > now()
          """);
      Files.writeString(
          Path.of("target", "tasks.sql"),
          PostgresSchema.script()
              + PostgresTaskSchema.script()
              + StoredData.dump(connection, "decode('%s', 'hex')", ";\n")
              + StoredData.rows(connection, "synod_task", "decode('%s', 'hex')", ";\n")
              + StoredDispatch.dump(connection, "decode('%s', 'hex')", ";\n")
              + "select setval('synod_task_seq_seq', max(seq)),"
              + " setval('synod_task_token_seq', max(token)) from synod_task;\n");
    }
  }

  @Test
  @Tag("recording")
  void recordWhatThisVersionWrites() throws Exception {
    PostgresSchema.create(connections);
    try (PostgresStore store = PostgresStore.over(connections, PostgresOptions.DEFAULT);
        Connection connection = connections.getConnection()) {
      StoredData.write(store);
      StoredData.moveToTheFuture(connection);
      Files.writeString(
          Path.of("target", "format.sql"),
          PostgresSchema.script() + StoredData.dump(connection, "decode('%s', 'hex')", ";\n"));
    }
  }
}
