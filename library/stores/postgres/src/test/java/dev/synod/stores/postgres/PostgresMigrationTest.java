package dev.synod.stores.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.fixtures.UsesSharedServer;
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
import dev.synod.testing.Integration;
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
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

/** Migrations, named schemas, and the start of an instance beside running ones. */
@Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@UsesSharedServer
@Essential
class PostgresMigrationTest {

  private static final String USER = "migrated_app";
  private static final Path MIGRATION =
      Path.of("src/main/resources/db/synod/postgresql/R__synod.sql");

  /** Makes the functions independent of the caller's search_path, as {@link Schema} does. */
  static final String BIND =
      """
      -- Qualifies the names in the functions, so that they do not depend on the search_path.
      do '
      declare
        f record;
      begin
        for f in select p.oid, p.prosrc from pg_proc p join pg_namespace n on n.oid = p.pronamespace
            where n.nspname = current_schema() and starts_with(p.proname, ''synod_'') loop
          execute replace(pg_get_functiondef(f.oid), f.prosrc, regexp_replace(f.prosrc,
            ''(?<![[:alnum:]_."''''-])(?=synod_)'', ''"'' || current_schema() || ''".'', ''g''));
        end loop;
      end';
      """;

  /** After a change of {@code schema.sql}, run this test with {@code -Dsynod.write=true}. */
  @Test
  void theMigrationIsGeneratedFromTheScript() throws IOException {
    String text =
        "-- Generated from schema.sql and StepGuard.DDL by PostgresMigrationTest. Do not edit.\n"
            + "set local lock_timeout = '2s';\n\n"
            + PostgresSchema.script()
            + "\n"
            + StepGuard.DDL.replace(", ", ",\n  ")
            + ";\n\n"
            + BIND;
    if (Boolean.getBoolean("synod.write")) {
      Files.writeString(MIGRATION, text);
    }
    assertThat(Files.readString(MIGRATION)).isEqualTo(text);
  }

  @BeforeAll
  static void createRole() {
    StoreDatabase.execute(SharedEngine.engine().dataSource(), "create role " + USER + " login");
  }

  static PGSimpleDataSource newDatabase(String name) {
    PGSimpleDataSource database = SharedEngine.engine().dataSource();
    StoreDatabase.execute(database, "create database " + name);
    database.setDatabaseName(name);
    return database;
  }

  @ParameterizedTest
  @ValueSource(strings = {"flyway", "liquibase"})
  @Integration
  void aRestrictedRoleWorksInAMigratedSchema(String tool) throws Exception {
    PGSimpleDataSource database = newDatabase(tool);
    StoreDatabase.execute(
        database,
        "create schema app; alter default privileges revoke execute on functions from public");
    migrate(
        tool, database, "app", USER, List.of("db/synod/postgresql", "db/synod/grants/postgresql"));
    database.setUser(USER);

    Schema app = Schema.named("app");
    PostgresSchema.create(database, app); // The role could not run any DDL.
    use(PostgresStore.over(database, PostgresOptions.DEFAULT, app), database);

    database.setCurrentSchema("app");
    PostgresSchema.create(database);
    step(database);
  }

  @Test
  void aStartDoesNotWaitForAnOpenTransaction() throws SQLException {
    PGSimpleDataSource database = newDatabase("running");
    PostgresSchema.create(database);
    try (Connection open = database.getConnection()) {
      join(PostgresStore.over(database, PostgresOptions.DEFAULT), open).apply(claim("a"));

      assertThatCode(() -> PostgresSchema.create(database)).doesNotThrowAnyException();
    }
  }

  @Test
  @Integration
  void ddlThatIsNeededGivesUpItsWaitAndSucceedsLater() throws SQLException {
    PGSimpleDataSource database = newDatabase("outdated");
    PostgresSchema.create(database);
    String index =
        SchemaScript.statements(PostgresSchema.source()).stream()
            .filter(sql -> sql.startsWith("create index"))
            .findFirst()
            .orElseThrow();
    StoreDatabase.execute(database, "drop index " + index.split("\\s+")[5]);
    try (Connection open = database.getConnection()) {
      join(PostgresStore.over(database, PostgresOptions.DEFAULT), open).apply(claim("a"));

      assertThatThrownBy(() -> PostgresSchema.create(database))
          .hasMessageContaining("lock timeout");
    }
    assertThat(pending(database)).containsExactly(index);
    PostgresSchema.create(database);
    assertThat(pending(database)).isEmpty();
  }

  @Test
  void anOutdatedFunctionIsReplaced() throws SQLException {
    PGSimpleDataSource database = newDatabase("old_function");
    StoreDatabase.execute(database, PostgresSchema.script().replace("is a standby", "is old"));

    assertThat(pending(database)).singleElement().asString().contains("synod_standby");
    PostgresSchema.create(database);
    assertThat(pending(database)).isEmpty();
  }

  @Test
  @Large
  void schemasAreSeparateAndFunctionsThatUseTheSearchPathAreRejected() throws SQLException {
    PGSimpleDataSource database = newDatabase("neighbors");
    for (Schema schema : List.of(Schema.DEFAULT, Schema.named("Order-synod_1"))) {
      PostgresSchema.create(database, schema);
      use(PostgresStore.over(database, PostgresOptions.DEFAULT, schema), database);
    }
    StoreDatabase.execute(
        database, "create schema plain; set search_path = plain;" + PostgresSchema.script());

    Schema plain = Schema.named("plain");
    assertThatThrownBy(() -> PostgresStore.over(database, PostgresOptions.DEFAULT, plain))
        .hasMessageContaining("depend on search_path");
    PostgresSchema.create(database, plain);
    use(PostgresStore.over(database, PostgresOptions.DEFAULT, plain), database);
  }

  private static List<String> pending(DataSource database) throws SQLException {
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement()) {
      return Catalog.read(statement, Schema.DEFAULT, PostgresSchema.source()).pending();
    }
  }

  private static void flyway(
      DataSource owner, String schema, String user, List<String> directories) {
    Flyway.configure()
        .dataSource(owner)
        .defaultSchema(schema)
        .locations(directories.stream().map(path -> "classpath:" + path).toArray(String[]::new))
        .placeholders(Map.of("synod_user", user))
        .load()
        .migrate();
  }

  private static void liquibase(
      DataSource owner, String schema, String user, List<String> directories) throws Exception {
    System.setProperty("liquibase.analytics.enabled", "false");
    for (String directory : directories) {
      try (Connection connection = owner.getConnection()) {
        Database database =
            DatabaseFactory.getInstance()
                .findCorrectDatabaseImplementation(
                    new liquibase.database.jvm.JdbcConnection(connection));
        database.setDefaultSchemaName(schema);
        Liquibase liquibase =
            new Liquibase(
                directory + "/changelog.yaml", new ClassLoaderResourceAccessor(), database);
        liquibase.setChangeLogParameter("synod_user", user);
        liquibase.update("");
      }
    }
  }

  static void migrate(
      String tool, DataSource owner, String schema, String user, List<String> directories)
      throws Exception {
    if (tool.equals("flyway")) {
      flyway(owner, schema, user, directories);
    } else {
      liquibase(owner, schema, user, directories);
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
