package dev.synod.stores.postgres;

import static dev.synod.stores.postgres.TaskDatabase.exercise;
import static dev.synod.stores.postgres.TaskDatabase.exerciseUpgrade;
import static dev.synod.stores.postgres.TaskDatabase.poll;
import static dev.synod.stores.postgres.TaskDatabase.task;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.synod.fixtures.UsesSharedServer;
import dev.synod.patterns.queue.ClaimedTask;
import dev.synod.patterns.queue.Dispatch;
import dev.synod.patterns.queue.Lane;
import dev.synod.patterns.queue.Outlook;
import dev.synod.patterns.queue.Poll;
import dev.synod.patterns.queue.RateLimit;
import dev.synod.patterns.queue.Settlement;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.queue.TaskSurvey;
import dev.synod.patterns.store.StoreException;
import dev.synod.stores.jdbc.Schema;
import dev.synod.stores.jdbc.SchemaScript;
import dev.synod.stores.jdbc.Sql;
import dev.synod.testing.Integration;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

/** The task table before and after {@code task-dispatch.sql}. */
@UsesSharedServer
@Integration
class PostgresTaskUpgradeTest {

  private static PGSimpleDataSource released(String name) {
    PGSimpleDataSource database = PostgresMigrationTest.newDatabase(name);
    PostgresSchema.create(database, Schema.DEFAULT, PostgresTaskSchema.source());
    return database;
  }

  private static Poll request(int limit, Settlement... settlements) {
    return new Poll("q", List.of(settlements), List.of(), Duration.ofHours(1), limit, 0);
  }

  private static void assertCanBeSurveyed(PGSimpleDataSource database) {
    try (TaskStore listing = PostgresTasks.forListing(database, Schema.DEFAULT)) {
      TaskSurvey survey = listing.survey();
      assertThat(survey.loads()).containsOnlyKeys(listing.queues());
      assertThat(survey.examine(List.of("q"), 1).getFirst().statistics()).isPresent();
      assertThat(survey.find(List.of("q"), "unknown")).isEmpty();
    }
  }

  private static void assertNamesTheScript(ThrowingCallable call) {
    assertThatThrownBy(call)
        .hasMessageContaining("afterMigrate__synod_tasks_dispatch.sql")
        .isInstanceOfSatisfying(
            StoreException.class, failure -> assertThat(failure.isTransient()).isFalse());
  }

  @Test
  void aRestrictedRoleWorksWithoutTheUpgradeAndReceivesItWithoutARestart() throws Exception {
    PGSimpleDataSource owner = released("tasks_before_lanes");
    StoreDatabase.execute(
        owner,
        "create role tasks_before_lanes login;"
            + " grant select, insert, update, delete on synod_task to tasks_before_lanes;"
            + " alter default privileges revoke execute on functions from public");
    PGSimpleDataSource application = SharedEngine.engine().dataSource();
    application.setDatabaseName("tasks_before_lanes");
    application.setUser("tasks_before_lanes");
    PostgresTaskSchema.create(application);

    try (PostgresTasks store = PostgresTasks.over(application)) {
      exercise(store, application, "q");
      assertThat(store.pauses()).isEmpty();
      assertCanBeSurveyed(application);
      assertThat(store.outlook(List.of("q"))).containsEntry("q", Outlook.UNKNOWN);
      assertNamesTheScript(() -> store.pause("q", "ann"));
      assertNamesTheScript(() -> store.schedules().read());
      Lane lane = new Lane(1, "");
      assertNamesTheScript(
          () -> store.transaction(c -> store.add(c, List.of(task("q", "a")), lane)));
      Optional<RateLimit> rate = Optional.of(new RateLimit(1, Duration.ofSeconds(1)));
      assertNamesTheScript(() -> store.dispatch(new Dispatch(request(1), List.of(), rate)));

      PostgresTaskSchema.create(owner);

      exerciseUpgrade(store, application, "q");
    }
  }

  /** The released functions return the table's row type, which the upgrade changes. */
  @Test
  void statementsThatWerePreparedBeforeTheUpgradeKeepWorking() throws Exception {
    PGSimpleDataSource database = released("tasks_prepared_before");
    database.setPrepareThreshold(1);
    database.setOptions("-c plan_cache_mode=force_generic_plan");
    try (HikariDataSource pool = SharedEngine.pool(database, 2);
        PostgresTasks store = PostgresTasks.over(pool);
        Connection application = TaskDatabase.begin(database)) {
      exercise(store, pool, "q");
      store.add(application, List.of(task("kept", "a")));
      assertThat(store.find(application, "kept", "a")).isPresent();
      application.commit();

      PostgresTaskSchema.create(database);

      // The driver cannot repeat a statement in a transaction.
      assertThat(store.add(application, List.of(task("kept", "b")))).containsExactly(true);
      assertThat(store.find(application, "kept", "b")).isPresent();
      application.commit();
      exercise(store, pool, "q");
      exerciseUpgrade(store, database, "q");
    }
  }

  @Test
  void theReleasedPollRunsAllLanesAndIgnoresAPause() throws Exception {
    DataSource database = released("tasks_mixed_versions");
    PostgresTaskSchema.create(database);
    try (PostgresTasks store = PostgresTasks.over(database)) {
      store.transaction(c -> store.add(c, List.of(task("q", "low")), new Lane(-1, "a")));
      store.transaction(c -> store.add(c, List.of(task("q", "high")), new Lane(1, "b")));
      store.pause("q", "ann");

      List<ClaimedTask> claimed = pollAsReleased(database, request(9));
      assertThat(claimed).extracting(task -> task.lease().id()).containsExactly("low", "high");
      Settlement[] retries =
          claimed.stream()
              .map(task -> new Settlement.Retry(task.lease(), Duration.ZERO, "failed"))
              .toArray(Settlement[]::new);
      pollAsReleased(database, request(0, retries));
      store.resume("q");

      assertThat(poll(store, "q", 9).claimed())
          .extracting(task -> task.lease().id())
          .containsExactly("high", "low");
    }
  }

  private static List<ClaimedTask> pollAsReleased(DataSource database, Poll request)
      throws SQLException {
    try (Connection connection = database.getConnection()) {
      return new TaskPoll(Dispatch.of(request)).runWithoutUpgrade(connection).response().claimed();
    }
  }

  @Test
  void anIndexThatFailedToBuildStopsTheUpgradeUntilItIsRebuilt() throws Exception {
    DataSource database = released("tasks_invalid_index");
    for (String sql : SchemaScript.statements(PostgresTaskSchema.upgrade())) {
      if (sql.startsWith("alter table") || sql.startsWith("create index")) {
        StoreDatabase.execute(database, sql.replace("create index", "create index concurrently"));
      }
    }
    StoreDatabase.execute(
        database,
        "update pg_index set indisvalid = false where indexrelid = 'synod_task_lane'::regclass");

    PostgresTaskSchema.create(database);

    try (PostgresTasks store = PostgresTasks.over(database)) {
      assertNamesTheScript(() -> store.pause("q", "ann"));
      StoreDatabase.execute(database, "reindex index synod_task_lane");
      PostgresTaskSchema.create(database);
      exerciseUpgrade(store, database, "q");
    }
  }

  /** Runs a PL/pgSQL statement before the DDL that only the optional scripts contain. */
  private static void obstruct(DataSource database, String obstacle) {
    StoreDatabase.execute(
        database,
        """
        create schema test;
        create function test.obstruct() returns event_trigger language plpgsql
          as $$ begin %s; end $$;
        create event trigger obstacle on ddl_command_start
          when tag in ('CREATE TRIGGER', 'ALTER TABLE') execute function test.obstruct()
        """
            .formatted(obstacle));
  }

  @ParameterizedTest
  @ValueSource(strings = {"sequences", "dispatch"})
  void aCallbackThatTimesOutWarnsAndNamesTheManualProcedure(String name) throws SQLException {
    DataSource database = released("tasks_timeout_" + name);
    obstruct(database, "perform pg_sleep(60)");
    String script = "afterMigrate__synod_tasks_" + name + ".sql";
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute("set statement_timeout = 500");

      statement.execute(SchemaScript.beside(getClass(), "/db/synod/tasks/postgresql/" + script));

      assertThat(statement.getWarnings().getMessage()).contains(script, "statement timeout");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "flyway, canceled, raise query_canceled",
    "flyway, full, raise disk_full",
    "liquibase, canceled, raise query_canceled",
    "liquibase, full, raise disk_full",
    "store, canceled, raise query_canceled",
    "store, full, raise disk_full",
    "store, lost, perform pg_terminate_backend(pg_backend_pid())"
  })
  void anyObstacleLetsTasksRunAndTheNextStartUpgrades(String tool, String name, String obstacle)
      throws Exception {
    DataSource database = PostgresMigrationTest.newDatabase("tasks_%s_%s".formatted(tool, name));
    obstruct(
        database,
        "if current_query() ~ 'synod_task_advance|lane' then %s; end if".formatted(obstacle));

    start(tool, database);

    try (PostgresTasks store = PostgresTasks.over(database);
        Connection connection = database.getConnection()) {
      exercise(store, database, "q");
      assertNamesTheScript(() -> store.pause("q", "ann"));

      StoreDatabase.execute(database, "drop event trigger obstacle");
      start(tool, database);

      exerciseUpgrade(store, database, "q");
      String triggers = "select count(*) from pg_trigger where tgrelid = 'synod_task'::regclass";
      assertThat(Sql.numbers(connection, triggers)).containsExactly(2L);
    }
  }

  private static void start(String tool, DataSource database) throws Exception {
    if (tool.equals("store")) {
      PostgresTaskSchema.create(database);
    } else {
      List<String> directories =
          List.of("db/synod/tasks/postgresql", "db/synod/tasks/grants/postgresql");
      PostgresMigrationTest.migrate(tool, database, "public", "postgres", directories);
    }
  }
}
