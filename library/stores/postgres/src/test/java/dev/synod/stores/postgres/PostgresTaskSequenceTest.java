package dev.synod.stores.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.fixtures.PostgresServer;
import dev.synod.patterns.conformance.TaskStoreUnderTest;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.TaskLease;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.store.StoreException;
import dev.synod.stores.jdbc.Schema;
import dev.synod.stores.jdbc.Sql;
import dev.synod.testing.Integration;
import java.io.ByteArrayOutputStream;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.postgresql.PGConnection;
import org.postgresql.ds.PGSimpleDataSource;

/** Tokens and the order of keys when an open store continues on a copy of its database. */
@Isolated("It captures the log of all task stores.")
@Integration
class PostgresTaskSequenceTest implements TaskStoreUnderTest {
  private PGSimpleDataSource application;
  private PostgresTasks store;

  @Override
  public TaskStore store() {
    return store;
  }

  @Override
  public Connection connection() throws SQLException {
    return TaskDatabase.begin(application);
  }

  @AfterEach
  void close() {
    store.close();
  }

  private void open(PGSimpleDataSource database) {
    application = database;
    PostgresTaskSchema.create(database);
    store = PostgresTasks.over(database, new PostgresOptions(LONG, false), Schema.DEFAULT);
  }

  /** Does what an instance of commit 43871858 does when it starts. */
  private static void createAsReleased(DataSource database) {
    PostgresSchema.create(database, Schema.DEFAULT, PostgresTaskSchema.source());
  }

  private static long number(DataSource database, String query) {
    try (Connection connection = database.getConnection()) {
      return Sql.numbers(connection, query).getFirst();
    } catch (SQLException failure) {
      throw new AssertionError(failure);
    }
  }

  /** Runs more tasks than the 32 numbers that a sequence logs ahead, and returns the last token. */
  private long runMany() {
    add(IntStream.range(0, 100).mapToObj(n -> task("task " + n)).toArray(NewTask[]::new));
    return claimAll().stream().mapToLong(task -> task.lease().token()).max().orElseThrow();
  }

  @Test
  void tokensRiseAfterThePromotionOfALaggingStandby() throws Exception {
    try (PostgresServer primary = StoreDatabase.start();
        PostgresServer standby = primary.standby("standby")) {
      open(primary.dataSource());
      createAsReleased(application);
      add(task("a", "key"), task("b", "key"));
      TaskLease first = claimOnly("a");
      long written = number(application, "select pg_current_wal_flush_lsn() - '0/0'");
      DataSource replica = standby.dataSource();
      await(
          "the standby has the claim",
          () -> number(replica, "select pg_last_wal_replay_lsn() - '0/0'") >= written);
      StoreDatabase.execute(replica, "alter system reset primary_conninfo");
      StoreDatabase.execute(replica, "select pg_reload_conf()");
      await(
          "the standby lags",
          () -> number(application, "select count(*) from pg_stat_replication") == 0);
      try (PostgresTasks reader = PostgresTasks.over(replica)) {
        assertThat(reader.find(QUEUE, "b")).isPresent();
      }
      runMany();
      finish(first);
      TaskLease forgotten = claimOnly("b");

      primary.program().kill();
      standby.promote();
      application.setPortNumbers(new int[] {standby.port()});

      finish(first);
      assertThat(claimOnly("b").token()).isGreaterThan(forgotten.token());
      assertThat(complete(forgotten)).isFalse();
    }
  }

  @Test
  void tokensRiseAfterARestore() {
    open(PostgresMigrationTest.newDatabase("sequence_live"));
    add(task("first"));
    claimOnly("first");
    StoreDatabase.execute(
        SharedEngine.pool(), "create database sequence_backup template sequence_live");
    long forgotten = runMany();

    application.setDatabaseName("sequence_backup");

    add(task("next"));
    assertThat(claimOnly("next").token()).isGreaterThan(forgotten);
  }

  /** Copies the rows as a subscription does, without triggers and without the sequences. */
  private void switchTo(PGSimpleDataSource target) throws Exception {
    try (Connection from = application.getConnection();
        Connection to = target.getConnection()) {
      StringWriter rows = new StringWriter();
      from.unwrap(PGConnection.class).getCopyAPI().copyOut("copy synod_task to stdout", rows);
      Sql.update(to, "set session_replication_role = replica");
      to.unwrap(PGConnection.class)
          .getCopyAPI()
          .copyIn("copy synod_task from stdin", new StringReader(rows.toString()));
    }
    application.setDatabaseName(target.getDatabaseName());
  }

  @Test
  void aKeyKeepsItsOrderAndTokensWhenTheSequencesWereNotCopied() throws Exception {
    open(PostgresMigrationTest.newDatabase("sequence_source"));
    long token = runMany();
    add(task("earlier", "key"));
    PGSimpleDataSource target = PostgresMigrationTest.newDatabase("sequence_target");
    PostgresTaskSchema.create(target);

    switchTo(target);

    // An instance of commit 43871858 makes only this call.
    StoreDatabase.execute(target, "select synod_task_add('orders', 'later', 'key', '', 0)");
    add(task("last", "key"));
    for (String id : List.of("earlier", "later", "last")) {
      TaskLease lease = claimOnly(id);
      assertThat(lease.token()).isGreaterThan(token);
      finish(lease);
    }
  }

  private static PGSimpleDataSource released(String name, String grants) {
    PGSimpleDataSource database = PostgresMigrationTest.newDatabase(name);
    createAsReleased(database);
    StoreDatabase.execute(database, grants);
    return database;
  }

  @Test
  void withoutTheTriggersASequenceThatIsBehindIsRejectedWithItsRepair() throws Exception {
    String grant = "grant select, insert, update, delete on synod_task to sequence_user";
    PGSimpleDataSource source =
        released("sequence_old", "create role sequence_user login;" + grant);
    source.setUser("sequence_user");
    open(source);
    long token = runMany();
    add(task("earlier", "key"));
    PGSimpleDataSource target = released("sequence_new", grant);

    switchTo(target);

    assertThatThrownBy(() -> PostgresTasks.over(application)).hasMessageContaining("setval");
    assertThatThrownBy(() -> add(task("x", "key"), task("y"))).hasMessageContaining("setval");
    String message =
        assertThatThrownBy(() -> add(task("later", "key")))
            .isInstanceOf(StoreException.class)
            .actual()
            .getMessage();
    try (TaskStore listing = PostgresTasks.forListing(application, Schema.DEFAULT)) {
      assertThat(listing.find(QUEUE, "later")).isEmpty();
    }
    StoreDatabase.execute(target, message.substring(message.indexOf("select setval")));
    add(task("later", "key"));
    assertThat(claimOnly("earlier").token()).isGreaterThan(token);
  }

  @Test
  void aRoleThatCannotInstallTheTriggersWorksAndIsToldOfThem() throws Exception {
    // This role could create triggers, but they would have no access to the sequences.
    PGSimpleDataSource database =
        released(
            "sequence_released",
            "create role sequence_guest login; grant all on schema public to sequence_guest;"
                + " grant all on synod_task to sequence_guest");
    database.setUser("sequence_guest");
    assertThat(logOfOpening(database))
        .contains("fencing tokens", "afterMigrate__synod_tasks_sequences.sql");
    try (PostgresTasks guest = PostgresTasks.over(database)) {
      TaskDatabase.exercise(guest, database, "exercise");
    }

    database.setUser("postgres");
    assertThat(logOfOpening(database)).doesNotContain("fencing tokens");
    StoreDatabase.execute(database, "drop trigger synod_task_advance_token on synod_task");
    assertThat(logOfOpening(database)).doesNotContain("fencing tokens");
    StoreDatabase.execute(database, "alter table synod_task disable trigger user");
    assertThat(logOfOpening(database)).contains("fencing tokens");
    StoreDatabase.execute(database, PostgresTaskSchema.script());
    assertThat(logOfOpening(database)).doesNotContain("fencing tokens");
  }

  private String logOfOpening(PGSimpleDataSource database) {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    StreamHandler handler = new StreamHandler(text, new SimpleFormatter());
    Logger logger = Logger.getLogger(PostgresTasks.class.getPackageName());
    logger.addHandler(handler);
    try {
      open(database);
      store.close();
    } finally {
      logger.removeHandler(handler);
      handler.close();
    }
    return text.toString(StandardCharsets.UTF_8);
  }
}
