package dev.synod.stores.postgres;

import static dev.synod.stores.postgres.PostgresMigrationTest.newDatabase;
import static dev.synod.stores.postgres.TaskDatabase.exercise;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.fixtures.UsesSharedServer;
import dev.synod.patterns.store.StoreException;
import dev.synod.stores.jdbc.Schema;
import dev.synod.stores.jdbc.Sql;
import dev.synod.testing.Essential;
import dev.synod.testing.Integration;
import dev.synod.testing.Large;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

/** Migrations, privileges and named schemas of the task table. */
@Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@UsesSharedServer
@Essential
class PostgresTaskMigrationTest {
  private static final String CURRENT = "classpath:db/synod/tasks/postgresql";
  private static final Path MIGRATION =
      Path.of("src/main/resources/db/synod/tasks/postgresql/R__synod_tasks.sql");

  private static final String CALLBACK =
      """
      -- Generated from task-sequences.sql and task-insert-trigger.sql by PostgresTaskMigrationTest.
      -- Do not edit.
      --
      -- For Flyway, this is a callback, because a migration in its history would fail the validation
      -- of an earlier release. It runs after every migrate, and locks the table only if the triggers
      -- are missing or outdated. The store works without them, so an obstacle does not fail the
      -- upgrade.
      do $install$
      begin
      set local lock_timeout = '2s';
      perform pg_advisory_xact_lock(1398361679, 'synod_task'::regclass::oid::integer);
      if (select count(*) = 2 from pg_trigger where tgrelid = 'synod_task'::regclass
          and starts_with(tgname, 'synod_task_advance_') and tgenabled in ('O', 'A')) then
        return;
      end if;

      %s
      exception when others or query_canceled then
        raise warning 'The triggers on synod_task were not created. Tasks still run, but fencing'
          ' tokens can fall after a failover or a restore. As the table''s owner, run'
          ' afterMigrate__synod_tasks_sequences.sql in a session without timeouts. Cause: %%',
          sqlerrm;
      end $install$;
      """;

  private static final String UPGRADE =
      """
      -- Generated from task-dispatch.sql by PostgresTaskMigrationTest. Do not edit.
      --
      -- For Flyway, this is a callback, because a migration in its history would fail the validation
      -- of an earlier release. It runs after every migrate, and locks the table only if its objects
      -- are missing. The store works without them, so an obstacle does not fail the upgrade.
      do $install$
      begin
      set local lock_timeout = '2s';
      perform pg_advisory_xact_lock(1398361679, 'synod_task'::regclass::oid::integer);
      if exists (select from pg_proc p join pg_class c on c.relnamespace = p.pronamespace
          where c.oid = 'synod_task'::regclass and p.proname = 'synod_task_outlook') then
        return;
      end if;

      %s
      %s
      exception when others or query_canceled then
        raise warning 'synod_task was not upgraded. Tasks still run, but priorities, tenants,'
          ' pauses, rate limits and recurring tasks are unavailable. As the table''s owner, run'
          ' afterMigrate__synod_tasks_dispatch.sql in a session without timeouts. For a large'
          ' table, first run its ALTER TABLE, and its CREATE INDEX statements with CONCURRENTLY.'
          ' Cause: %%', sqlerrm;
      end $install$;
      """;

  private static final String BIND =
      PostgresMigrationTest.BIND.replace("''synod_''", "''synod_task_''");

  /** Both are released. An older instance would undo a change of the functions when it starts. */
  @Test
  void theMigrationIsGeneratedFromTheScript() throws IOException {
    String text =
        "-- Generated from tasks.sql by PostgresTaskMigrationTest. Do not edit.\n"
            + "set local lock_timeout = '2s';\n\n"
            + PostgresSchema.withPlainLiterals(PostgresTaskSchema.source())
            + "\n"
            + BIND;
    assertThat(Files.readString(MIGRATION)).isEqualTo(text);
  }

  /** After a change of a script, run this test with {@code -Dsynod.write=true}. */
  @Test
  void theCallbacksAreGeneratedFromTheirScripts() throws IOException {
    assertGenerated(
        "sequences",
        CALLBACK.formatted(PostgresTaskSchema.triggers())
            + "\n"
            + PostgresTaskSchema.insertTrigger());
    assertGenerated("dispatch", UPGRADE.formatted(PostgresTaskSchema.upgrade(), BIND));
  }

  private static void assertGenerated(String name, String text) throws IOException {
    Path migration = MIGRATION.resolveSibling("afterMigrate__synod_tasks_" + name + ".sql");
    if (Boolean.getBoolean("synod.write")) {
      Files.writeString(migration, text);
    }
    assertThat(Files.readString(migration)).isEqualTo(text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"flyway", "liquibase"})
  @Integration
  void aRestrictedRoleWorksInAMigratedSchema(String tool) throws Exception {
    PGSimpleDataSource database = newDatabase("tasks_" + tool);
    String user = "tasks_" + tool;
    StoreDatabase.execute(
        database,
        "create role %s login; create schema app;".formatted(user)
            + " alter default privileges revoke execute on functions from public");
    // The store's own migrations come last, and must cope with the procedure of the task table.
    List<String> directories =
        Stream.of("tasks/", "tasks/grants/", "", "grants/")
            .map(part -> "db/synod/" + part + "postgresql")
            .toList();
    PostgresMigrationTest.migrate(tool, database, "app", user, directories);
    PostgresTaskTriggerTest.assertReplaced(database, true);
    database.setUser(user);

    Schema app = Schema.named("app");
    PostgresTaskSchema.create(database, app); // The role could not run any DDL.
    exercise(database, app);
    try (PostgresTasks store = PostgresTasks.over(database, app)) {
      store.transaction(connection -> store.add(connection, List.of(TaskDatabase.task("q", "a"))));
      assertThat(TaskDatabase.poll(store, "q", 1).claimed().getFirst().lease().token())
          .as("a token from the clock")
          .isGreaterThan(1L << 50);
    }
  }

  @Test
  @Large
  void whatIsMissingIsNamed() throws Exception {
    PGSimpleDataSource database = newDatabase("tasks_missing");
    assertPermanent(() -> PostgresTasks.over(database), "PostgresTaskSchema.create");

    StoreDatabase.execute(
        database, "create schema plain; set search_path = plain;" + PostgresTaskSchema.script());
    Schema plain = Schema.named("plain");
    assertPermanent(() -> PostgresTasks.over(database, plain), "R__synod_tasks.sql");
    PostgresTaskSchema.create(database, plain);
    exercise(database, plain);

    PostgresTaskSchema.create(database);
    StoreDatabase.execute(database, "create role tasks_stranger login");
    database.setUser("tasks_stranger");
    try (PostgresTasks store = PostgresTasks.over(database)) {
      assertPermanent(store::queues, "permission denied for table synod_task");
    }
  }

  private static void assertPermanent(Runnable call, String message) {
    assertThatThrownBy(call::run)
        .hasMessageContaining(message)
        .isInstanceOfSatisfying(
            StoreException.class, failure -> assertThat(failure.isTransient()).isFalse());
  }

  @Test
  @Integration
  void concurrentStartsCreateTheTableOnceAndALaterOneDoesNotWait() throws Exception {
    DataSource database = SharedEngine.pool();
    Schema schema = Schema.named("Tasks-synod_1");
    Callable<Object> start = Executors.callable(() -> PostgresTaskSchema.create(database, schema));
    try (ExecutorService threads = Executors.newFixedThreadPool(3)) {
      for (Future<Object> started : threads.invokeAll(Collections.nCopies(3, start))) {
        started.get();
      }
    }
    try (PostgresTasks store = PostgresTasks.over(database, schema);
        Connection open = TaskDatabase.begin(database)) {
      store.add(open, List.of(TaskDatabase.task("open", "a")));

      PostgresTaskSchema.create(database, schema);
    }
    exercise(database, schema);
  }

  @Test
  @Integration
  void idsNeedNotBeRepresentableInTheEncodingOfTheDatabase() throws Exception {
    PGSimpleDataSource database = SharedEngine.engine().dataSource();
    StoreDatabase.execute(
        database, "create database tasks_latin encoding 'LATIN1' locale 'C' template template0");
    database.setDatabaseName("tasks_latin");
    PostgresTaskSchema.create(database);

    exercise(database, Schema.DEFAULT);
  }

  private static void flyway(DataSource database, String location) {
    Flyway.configure().dataSource(database).locations(location).load().migrate();
  }

  private static long triggers(DataSource database) throws SQLException {
    try (Connection connection = database.getConnection()) {
      return Sql.numbers(connection, "select count(*) from pg_trigger").getFirst();
    }
  }

  private static String releasedIn(Path directory) throws IOException {
    Files.copy(MIGRATION, directory.resolve(MIGRATION.getFileName()));
    return "filesystem:" + directory;
  }

  @Test
  @Integration
  void flywayOfTheEarlierReleaseAcceptsAnUpgradedDatabase(@TempDir Path directory)
      throws Exception {
    DataSource database = newDatabase("tasks_rollback");
    flyway(database, CURRENT);

    flyway(database, releasedIn(directory));

    assertThat(triggers(database)).isEqualTo(2);
  }

  @Test
  @Integration
  void anUpgradeThatCannotAddTheTriggersLeavesThemToALaterStart(@TempDir Path directory)
      throws Exception {
    PGSimpleDataSource database = newDatabase("tasks_upgrade");
    flyway(database, releasedIn(directory));
    StoreDatabase.execute(
        database,
        "create role tasks_upgrade login; grant select, insert, update, delete on all tables in"
            + " schema public to tasks_upgrade");
    database.setUser("tasks_upgrade");
    flyway(database, CURRENT);
    database.setUser("postgres");
    try (Connection open = TaskDatabase.begin(database)) {
      Sql.update(open, "delete from synod_task");
      flyway(database, CURRENT);
    }
    assertThat(triggers(database)).isZero();

    flyway(database, CURRENT);

    assertThat(triggers(database)).isEqualTo(2);
  }
}
