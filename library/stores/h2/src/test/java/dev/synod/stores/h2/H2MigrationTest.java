package dev.synod.stores.h2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.conformance.StoreUnderTest;
import dev.synod.patterns.conformance.TaskUpgradeContract;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.Poll;
import dev.synod.patterns.queue.TaskLease;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.saga.StepGuard;
import dev.synod.patterns.saga.StepKey;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.Capabilities.Durability;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Nonce;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.Result;
import dev.synod.stores.jdbc.OptionalScript;
import dev.synod.stores.jdbc.Schema;
import dev.synod.stores.jdbc.SchemaScript;
import dev.synod.stores.jdbc.Sql;
import dev.synod.testing.Essential;
import dev.synod.testing.Large;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import liquibase.Liquibase;
import liquibase.database.Database;
import liquibase.database.DatabaseFactory;
import liquibase.resource.ClassLoaderResourceAccessor;
import org.flywaydb.core.Flyway;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Migrations, named schemas, and the start of an instance beside running ones. */
@Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Essential
class H2MigrationTest {

  private static final String USER = "migrated_app";
  private static final Path MIGRATION = Path.of("src/main/resources/db/synod/h2/R__synod.sql");

  /** After a change of {@code schema.sql}, run this test with {@code -Dsynod.write=true}. */
  @Test
  void theMigrationIsGeneratedFromTheScript() throws IOException {
    String text =
        "-- Generated from schema.sql and StepGuard.DDL by H2MigrationTest. Do not edit.\n"
            + SchemaScript.beside(H2Store.class)
            + "\n"
            + StepGuard.DDL.replace(", ", ",\n  ")
            + ";\n";
    if (Boolean.getBoolean("synod.write")) {
      Files.writeString(MIGRATION, text);
    }
    assertThat(Files.readString(MIGRATION)).isEqualTo(text);
  }

  private static JdbcDataSource source(String name) {
    JdbcDataSource database = new JdbcDataSource();
    database.setURL("jdbc:h2:mem:migration-" + name);
    database.setUser("owner");
    return database;
  }

  @Test
  @Large
  void aRestrictedUserWorksInADatabaseThatFlywayHasMigrated() throws Exception {
    migrateAndUseAsRestrictedUser("flyway");
  }

  @Test
  @Large
  void aRestrictedUserWorksInADatabaseThatLiquibaseHasMigrated() throws Exception {
    migrateAndUseAsRestrictedUser("liquibase");
  }

  private void migrateAndUseAsRestrictedUser(String tool) throws Exception {
    try (Connection keptOpen = source(tool).getConnection();
        Statement statement = keptOpen.createStatement()) {
      statement.execute("create user " + USER + " password ''");
      migrate(tool, source(tool), "PUBLIC");
      JdbcDataSource restricted = source(tool);
      restricted.setUser(USER);

      H2Store.createSchema(restricted, Schema.DEFAULT); // The user could not run any DDL.
      use(H2Store.over(restricted, Durability.MEMORY), restricted);
      step(restricted);
      H2Tasks.createSchema(restricted);
      useTasks(H2Tasks.over(restricted));
    }
  }

  @Test
  @Large
  void liquibasePassesOverAFailedUpgradeAndItsGrants() throws Exception {
    try (Connection keptOpen = source("obstacle").getConnection()) {
      Sql.update(keptOpen, "create user " + USER + " password ''");
      Sql.update(
          keptOpen, SchemaScript.beside(H2Tasks.class, "/db/synod/tasks/h2/R__synod_tasks.sql"));
      // The script skips the table whose name differs only in case, and then fails at the column.
      Sql.update(
          keptOpen,
          "create table \"synod_task_control\" (n int); alter table synod_task add lane int");
      JdbcDataSource restricted = source("obstacle");
      restricted.setUser(USER);

      liquibase(source("obstacle"), "PUBLIC");
      assertThat(H2Tasks.over(restricted).pauses()).isEmpty();

      Sql.update(keptOpen, "drop table \"synod_task_control\"; alter table synod_task drop lane");
      liquibase(source("obstacle"), "PUBLIC");
      useTasks(H2Tasks.over(restricted));
    }
  }

  @Test
  @Large
  void flywayPassesOverABlockedUpgrade() throws Exception {
    DataSource owner = OptionalScript.tolerating(source("blocked"));
    try (Connection open = source("blocked").getConnection()) {
      Sql.update(open, "create user " + USER + " password ''; set default_lock_timeout 50");
      flyway(owner, "PUBLIC");
      Sql.update(open, "drop index synod_task_by_slot");
      JdbcDataSource restricted = source("blocked");
      restricted.setUser(USER);
      open.setAutoCommit(false);
      H2Tasks.over(owner)
          .add(open, List.of(new NewTask("open", "a", null, Bytes.EMPTY, Duration.ZERO)));
      assertThatThrownBy(() -> flyway(source("blocked"), "PUBLIC")).hasMessageContaining("Timeout");

      flyway(owner, "PUBLIC");

      open.rollback();
      assertThatThrownBy(() -> H2Tasks.over(restricted).pause("q", "ann"))
          .hasMessageContaining("upgrade");
      flyway(owner, "PUBLIC");
      useTasks(H2Tasks.over(restricted));
    }
  }

  @Test
  void schemasAreSeparateAndAStartDoesNotWaitForAnOpenTransaction() throws SQLException {
    DataSource database = source("neighbors");
    try (Connection open = database.getConnection()) {
      for (Schema schema : List.of(Schema.DEFAULT, Schema.named("Order-synod_1"))) {
        H2Store.createSchema(database, schema);
        H2Store store = H2Store.over(database, Durability.MEMORY, schema);
        use(store, database);
        join(store, open).apply(claim("e"));

        H2Store.createSchema(database, schema);
        open.rollback();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a b", "a\"b", "a'b", "a`b", "a.b", "a$1"})
  void aSchemaNameThatNeedsEscapingIsRejected(String name) {
    assertThatIllegalArgumentException().isThrownBy(() -> Schema.named(name));
  }

  private static void flyway(DataSource owner, String schema) {
    Flyway.configure()
        .dataSource(owner)
        .defaultSchema(schema)
        .locations(
            "classpath:db/synod/h2",
            "classpath:db/synod/grants/h2",
            "classpath:db/synod/tasks/h2",
            "classpath:db/synod/tasks/grants/h2")
        .placeholders(Map.of("synod_user", USER))
        .load()
        .migrate();
  }

  private static void liquibase(DataSource owner, String schema) throws Exception {
    System.setProperty("liquibase.analytics.enabled", "false");
    for (String directory :
        List.of(
            "db/synod/h2", "db/synod/grants/h2", "db/synod/tasks/h2", "db/synod/tasks/grants/h2")) {
      try (Connection connection = owner.getConnection()) {
        Database database =
            DatabaseFactory.getInstance()
                .findCorrectDatabaseImplementation(
                    new liquibase.database.jvm.JdbcConnection(connection));
        database.setDefaultSchemaName(schema);
        Liquibase liquibase =
            new Liquibase(
                directory + "/changelog.yaml", new ClassLoaderResourceAccessor(), database);
        liquibase.setChangeLogParameter("synod_user", USER);
        liquibase.update("");
      }
    }
  }

  private static void migrate(String tool, DataSource owner, String schema) throws Exception {
    if (tool.equals("flyway")) {
      flyway(owner, schema);
    } else {
      liquibase(owner, schema);
    }
  }

  private static Operation claim(String key) {
    return Operation.claim(key, new Nonce(1, 1), Bytes.EMPTY, Duration.ofHours(1), Duration.ZERO);
  }

  /** Calls each routine, and once in a transaction of the application. */
  private static void use(CoordinationStore store, DataSource application) throws SQLException {
    assertThat(store.apply(claim("a"))).isInstanceOf(Result.Applied.class);
    Entry held = store.read("a").orElseThrow();
    assertThat(store.apply(Operation.release(held, new Nonce(2, 2))))
        .isInstanceOf(Result.Applied.class);
    store.severalKeys().orElseThrow().applyAll(List.of(claim("b"), claim("c")));
    assertThat(store.cleanUp(10)).isOne();
    try (Connection open = application.getConnection()) {
      join(store, open).apply(claim("d"));
      open.commit();
    }
    assertThat(store.orderedScan().orElseThrow().byKey("", "", 10))
        .extracting(Entry::key)
        .containsExactly("b", "c", "d");
  }

  /** Calls each routine of the task store. */
  private static void useTasks(TaskStore tasks) throws Exception {
    NewTask task = new NewTask("q", "a", "key", Bytes.EMPTY, Duration.ZERO);
    tasks.transaction(connection -> tasks.add(connection, List.of(task, task)));
    Poll poll = new Poll("q", List.of(), List.of(), Duration.ofHours(1), 1, 0);
    TaskLease lease = tasks.poll(poll).claimed().getFirst().lease();
    tasks.transaction(connection -> tasks.complete(connection, "q", lease));
    assertThat(tasks.cleanUp("q", Duration.ZERO, 9)).isOne();
    TaskUpgradeContract.useEveryFeature(tasks);
  }

  private static CoordinationStore join(CoordinationStore store, Connection connection)
      throws SQLException {
    connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
    connection.setAutoCommit(false);
    return store.jdbcTransactions().orElseThrow().joining(connection);
  }

  private static void step(DataSource application) throws Exception {
    assertThat(StepGuard.once(application::getConnection, new StepKey("s", "1", "a"), c -> {}))
        .isTrue();
  }

  @Test
  void aUserWhoCannotWriteCanStillRead(@TempDir Path directory) throws SQLException {
    String url = "jdbc:h2:" + directory.resolve("shop");
    JdbcDataSource owner = new JdbcDataSource();
    owner.setURL(url + ";WRITE_DELAY=0");
    JdbcDataSource reader = new JdbcDataSource();
    reader.setURL(url);
    reader.setUser("reader");
    try (Connection open = owner.getConnection()) {
      H2Store.createSchema(owner, Schema.DEFAULT);
      Sql.update(open, "create user reader password ''; grant select on schema public to reader");
      H2Store.over(owner, Durability.PROCESS_CRASH).apply(StoreUnderTest.claim("key", 1));

      CoordinationStore store = H2Store.over(reader, Durability.PROCESS_CRASH);

      assertThat(store.read("key")).isPresent();
    }
  }
}
