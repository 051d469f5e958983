package dev.synod.stores.mariadb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.fixtures.MysqlServer;
import dev.synod.fixtures.UsesSharedServer;
import dev.synod.patterns.conformance.TaskUpgradeContract;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.Poll;
import dev.synod.patterns.queue.TaskLease;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.saga.StepGuard;
import dev.synod.patterns.saga.StepKey;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Nonce;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.Result;
import dev.synod.stores.jdbc.Schema;
import dev.synod.stores.jdbc.SchemaScript;
import dev.synod.testing.Essential;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import liquibase.Liquibase;
import liquibase.database.Database;
import liquibase.database.DatabaseFactory;
import liquibase.resource.ClassLoaderResourceAccessor;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.mariadb.jdbc.MariaDbDataSource;

/** Migrations, named schemas, and the start of an instance beside running ones. */
@Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@RequiresTool({"mariadbd", "mariadb-install-db", "my_print_defaults"})
@UsesSharedServer
@Essential
class MariadbMigrationTest {

  private static final String USER = "migrated_app";
  private static final Path MIGRATION = Path.of("src/main/resources/db/synod/mysql/R__synod.sql");

  /** After a change of {@code schema.sql}, run this test with {@code -Dsynod.write=true}. */
  @Test
  void theMigrationIsGeneratedFromTheScript() throws IOException {
    String text =
        "-- Generated from schema.sql and StepGuard.DDL by MariadbMigrationTest. Do not edit.\n"
            + SchemaScript.beside(MariadbStore.class)
                .replace("\ncreate procedure ", "\ncreate procedure if not exists ")
            + "\n"
            + StepGuard.DDL.replace(", ", ",\n  ")
            + "\n//\n";
    if (Boolean.getBoolean("synod.write")) {
      Files.writeString(MIGRATION, text);
    }
    assertThat(Files.readString(MIGRATION)).isEqualTo(text);
  }

  static List<MysqlServer> servers() {
    return MysqlServer.ofEachDistribution();
  }

  @ParameterizedTest(autoCloseArguments = false)
  @MethodSource("servers")
  void aRestrictedUserWorksInAMigratedDatabase(MysqlServer server) throws Exception {
    server.administer("create user " + USER);
    for (String tool : List.of("flyway", "liquibase")) {
      server.administer("create database " + tool);
      migrate(tool, server.source(tool), tool);
      MariaDbDataSource restricted = server.source(tool);
      restricted.setUser(USER);

      MariadbStore.createSchema(restricted); // The user could not run any DDL.
      use(MariadbStore.over(restricted), restricted);
      step(restricted);
      MariadbTasks.createSchema(restricted);
      useTasks(MariadbTasks.over(restricted));
    }
  }

  @ParameterizedTest(autoCloseArguments = false)
  @MethodSource("servers")
  void aStartDoesNotWaitForAnOpenTransaction(MysqlServer server) throws SQLException {
    server.administer("create database running");
    DataSource database = server.source("running");
    MariadbStore.createSchema(database);
    try (Connection open = database.getConnection();
        Statement statement = open.createStatement()) {
      join(MariadbStore.over(database), open).apply(claim("a"));
      statement.execute("update synod_floor set revision = revision + 1");

      assertThatCode(() -> MariadbStore.createSchema(database)).doesNotThrowAnyException();
    }
  }

  @ParameterizedTest(autoCloseArguments = false)
  @MethodSource("servers")
  void aStatementThatIsNeededGivesUpItsWait(MysqlServer server) throws SQLException {
    server.administer("create database incomplete");
    DataSource database = server.source("incomplete");
    MariadbStore.createSchema(database);
    server.administer("delete from incomplete.synod_floor");
    try (Connection open = database.getConnection();
        Statement statement = open.createStatement()) {
      statement.execute("lock tables synod_floor read");

      assertThatThrownBy(() -> MariadbStore.createSchema(database))
          .hasMessageContaining("Lock wait timeout");
    }
  }

  @ParameterizedTest(autoCloseArguments = false)
  @MethodSource("servers")
  void aCallEndsAtTheTimeout(MysqlServer server) throws SQLException {
    server.administer("create database blocked");
    DataSource database = server.source("blocked");
    MariadbStore.createSchema(database);
    MariadbStore store = MariadbStore.over(database, Schema.DEFAULT, Duration.ofMillis(200));
    try (Connection open = database.getConnection();
        Statement statement = open.createStatement()) {
      statement.execute("lock tables synod_entry write");

      assertThat(store.apply(claim("a"))).isInstanceOf(Result.Unknown.class);
    }
  }

  @ParameterizedTest(autoCloseArguments = false)
  @MethodSource("servers")
  void schemasAreSeparate(MysqlServer server) throws Exception {
    server.administer("create database neighbors");
    DataSource database = server.source("neighbors");
    for (Schema schema : List.of(Schema.DEFAULT, Schema.named("order-synod_1"))) {
      MariadbStore.createSchema(database, schema);
      use(MariadbStore.over(database, schema, Duration.ZERO), database);
      assertThatThrownBy(() -> MariadbTasks.over(database, schema))
          .hasMessageContaining("MariadbTasks.createSchema");
      MariadbTasks.createSchema(database, schema);
      useTasks(MariadbTasks.over(database, schema));
    }
  }

  @Test
  void tasksRejectAServerThatIsOneOfSeveralPrimaries() {
    Map<String, String> single = Map.of("read_only", "OFF", "max_allowed_packet", "16777216");
    new MariadbSettings(single, 0).checkForTasks();
    for (Map<String, String> cluster :
        List.of(
            Map.of("wsrep_on", "ON"),
            Map.of(
                "group_replication_group_name",
                "g",
                "group_replication_single_primary_mode",
                "OFF"))) {
      Map<String, String> values = new TreeMap<>(single);
      values.putAll(cluster);
      assertThatThrownBy(new MariadbSettings(values, 0)::checkForTasks)
          .hasMessageContaining("require a single primary");
    }
  }

  private static void flyway(DataSource owner, String schema) {
    Flyway.configure()
        .dataSource(owner)
        .defaultSchema(schema)
        .locations(
            "classpath:db/synod/mysql",
            "classpath:db/synod/grants/mysql",
            "classpath:db/synod/tasks/mysql",
            "classpath:db/synod/tasks/grants/mysql")
        .placeholders(Map.of("synod_user", USER))
        .load()
        .migrate();
  }

  private static void liquibase(DataSource owner, String schema) throws Exception {
    System.setProperty("liquibase.analytics.enabled", "false");
    for (String directory :
        List.of(
            "db/synod/mysql",
            "db/synod/grants/mysql",
            "db/synod/tasks/mysql",
            "db/synod/tasks/grants/mysql")) {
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
}
