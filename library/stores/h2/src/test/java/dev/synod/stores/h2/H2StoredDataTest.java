package dev.synod.stores.h2;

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
import dev.synod.patterns.store.Capabilities.Durability;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.stores.jdbc.Schema;
import dev.synod.testing.Essential;
import dev.synod.testing.Large;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A file of the first format is opened by this version. */
@Large
@Essential
class H2StoredDataTest {

  @TempDir private Path folder;

  private void load(String recording) throws IOException {
    InputStream data = H2StoredDataTest.class.getResourceAsStream(recording);
    try (InputStream file = new GZIPInputStream(Objects.requireNonNull(data))) {
      Files.copy(file, folder.resolve("store.mv.db"));
    }
  }

  private void save(String recording) throws IOException, SQLException {
    try (Connection connection = database().getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute("shutdown compact");
    }
    try (OutputStream out =
        new GZIPOutputStream(Files.newOutputStream(Path.of("target", recording)))) {
      Files.copy(folder.resolve("store.mv.db"), out);
    }
  }

  private JdbcDataSource database() {
    JdbcDataSource database = new JdbcDataSource();
    database.setURL("jdbc:h2:file:" + folder.resolve("store") + ";WRITE_DELAY=0");
    database.setUser("synod");
    return database;
  }

  @Nested
  class Format1 implements StoredDataContract {
    private H2Store store;

    String recording() {
      return "format-1.mv.db.gz";
    }

    @BeforeEach
    void open() throws IOException {
      load(recording());
      store = H2Store.open(folder.resolve("store"), Durability.PROCESS_CRASH);
    }

    @AfterEach
    void close() {
      store.close();
    }

    @Override
    public CoordinationStore store() {
      return store;
    }

    /** The database's time passes by itself. */
    @Override
    public void tick() {}
  }

  @Nested
  class Release43871858 extends Format1 implements StoredTransactionsContract {
    @Override
    public boolean describesRequests() {
      return true;
    }

    @Override
    String recording() {
      return "format-1-43871858.mv.db.gz";
    }
  }

  @Nested
  class Release0a254c921 extends Release43871858 {
    @Override
    String recording() {
      return "format-1-0a254c921.mv.db.gz";
    }
  }

  @Nested
  class Releaseedf431041 extends Release43871858 {
    @Override
    String recording() {
      return "format-1-edf431041.mv.db.gz";
    }
  }

  @Nested
  class Release97bf3545d extends Release43871858 {
    @Override
    String recording() {
      return "format-1-97bf3545d.mv.db.gz";
    }
  }

  /** What commit 43871858 writes. */
  @Nested
  class Tasks1 implements StoredTasksContract {
    private H2Store store;
    private TaskStore tasks;

    String recording() {
      return "tasks-1.mv.db.gz";
    }

    @BeforeEach
    void open() throws IOException {
      load(recording());
      upgrade();
      store = H2Store.over(database(), Durability.PROCESS_CRASH, Schema.DEFAULT);
      tasks = H2Tasks.over(database());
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
      return "tasks-1-0a254c921.mv.db.gz";
    }
  }

  @Nested
  class Tasksedf431041 extends Tasks0a254c921 implements StoredPayloadsContract {
    @Override
    String recording() {
      return "tasks-1-edf431041.mv.db.gz";
    }
  }

  @Nested
  class Tasks97bf3545d extends Tasksedf431041 implements StoredRunsContract {
    @Override
    String recording() {
      return "tasks-1-97bf3545d.mv.db.gz";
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
    H2Store.createSchema(database(), Schema.DEFAULT);
    H2Tasks.createSchema(database());
  }

  @Test
  @Tag("recording")
  void recordTheTasksOfThisVersion() throws Exception {
    createSchemas();
    try (H2Store store = H2Store.over(database(), Durability.PROCESS_CRASH, Schema.DEFAULT);
        TaskStore tasks = H2Tasks.over(database());
        Connection connection = database().getConnection()) {
      StoredTasks.write(store, tasks);
      StoredDispatch.write(tasks);
      StoredPayloads.write(tasks);
      StoredRuns.write(store, tasks);
      StoredDispatch.moveToTheFuture(connection);
      StoredTasks.moveToTheFuture(connection);
    }
    save("tasks.mv.db.gz");
  }

  @Test
  @Tag("recording")
  void recordWhatThisVersionWrites() throws Exception {
    Path file = folder.resolve("store");
    try (H2Store store = H2Store.open(file, Durability.PROCESS_CRASH)) {
      StoredData.write(store);
    }
    try (Connection connection = database().getConnection()) {
      StoredData.moveToTheFuture(connection);
    }
    save("format.mv.db.gz");
  }
}
