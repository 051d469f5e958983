package dev.synod.stores.postgres;

import static dev.synod.patterns.conformance.StoreUnderTest.nonce;
import static dev.synod.patterns.conformance.StoreUnderTest.put;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.synod.fixtures.UsesSharedServer;
import dev.synod.patterns.conformance.StoreUnderTest;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Guard;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.Result;
import dev.synod.patterns.store.StoreException;
import dev.synod.stores.jdbc.Schema;
import dev.synod.stores.postgres.HeldUpStore.Call;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;
import org.postgresql.ds.PGSimpleDataSource;

/** Operations that share a statement, in a named schema. */
@Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@UsesSharedServer
class PostgresGroupCommitTest implements StoreUnderTest {

  private static final Schema SCHEMA = Schema.named("app");
  private static final PostgresOptions PATIENT = new PostgresOptions(Duration.ofMinutes(1), false);

  /** A key that is named poison fails, and the commit of one that is named slow waits. */
  private static final String TRAPS =
      """
      create function trap() returns trigger language plpgsql as $$
      begin
        if new.entry_key = 'poison' then
          raise check_violation using message = 'poisoned';
        elsif new.entry_key = 'slow' then
          perform pg_advisory_xact_lock_shared(1);
        end if;
        return null;
      end $$;
      create constraint trigger trap after insert on app.synod_entry initially deferred
        for each row execute function trap()
      """;

  private static PGSimpleDataSource database;
  private static HikariDataSource pool;
  private HeldUpStore held;

  @BeforeAll
  static void createDatabase() {
    database = PostgresMigrationTest.newDatabase("groups");
    PostgresSchema.create(database, SCHEMA);
    StoreDatabase.execute(database, TRAPS);
    pool = SharedEngine.pool(database);
    pool.setConnectionTimeout(60_000);
  }

  @AfterAll
  static void closePool() {
    pool.close();
  }

  @BeforeEach
  void open() {
    StoreDatabase.execute(
        pool, "truncate app.synod_entry; update app.synod_floor set revision = 0");
    held = new HeldUpStore(pool, PATIENT, SCHEMA);
  }

  @Override
  public CoordinationStore store() {
    return held.store();
  }

  @Override
  public void tick() {}

  private static Operation create(String key, long nonce) {
    return put(key, nonce, Guard.absent(), "by " + nonce);
  }

  private static String ask(String query) {
    return SharedEngine.engine().value("groups", query);
  }

  private void awaitLockWait() {
    String waiting =
        "select count(*) > 0 from pg_stat_activity"
            + " where datname = 'groups' and wait_event = 'advisory'";
    await("a commit waits", () -> ask(waiting).equals("t"));
  }

  private static Connection delayingSlowCommits() throws SQLException {
    Connection connection = database.getConnection();
    try (Statement statement = connection.createStatement()) {
      statement.execute("select pg_advisory_lock(1)");
    }
    return connection;
  }

  private Connection locking(Operation operation) throws SQLException {
    Connection open = database.getConnection();
    open.setAutoCommit(false);
    assertThat(held.store().joining(open).apply(operation)).isInstanceOf(Result.Applied.class);
    return open;
  }

  @Test
  void claimsCompletionsAndDuplicatesShareOneRoundTrip() {
    Entry running = applied(create("running", 1));
    applied(create("done", 2));

    List<Result> results =
        held.together(
            put("running", 3, Guard.owner(running), "response"),
            create("done", 4),
            create("new", 5));

    assertThat(held.roundTrips()).isOne();
    assertThat(((Result.Applied) results.get(0)).entry().revision())
        .isEqualTo(entry("running").revision())
        .isGreaterThan(running.revision());
    assertThat(entry("running").value().toUtf8()).isEqualTo("response");
    assertThat(((Result.Refused) results.get(1)).entry().orElseThrow().heldBy(nonce(2))).isTrue();
    assertThat(((Result.Applied) results.get(2)).entry().revision())
        .isEqualTo(entry("new").revision());
  }

  @Test
  void aFullGroupDoesNotWait() {
    List<Call> calls =
        held.gather(
            IntStream.range(0, GroupCommit.MOST)
                .mapToObj(number -> create("key" + number, number))
                .toArray(Operation[]::new));

    assertThat(calls).allMatch(call -> call.result().join() instanceof Result.Applied);
    assertThat(held.roundTrips()).isOne();
    held.release();
  }

  @Test
  void aSecondOperationOnAKeyAndALargeValueAreSentAlone() {
    String large = "x".repeat(CombinedPuts.LARGEST_VALUE_BYTES + 1);
    List<Call> calls =
        held.gather(
            create("key", 1), create("b", 2), create("key", 3), put("c", 4, Guard.absent(), large));

    assertThat(calls.subList(2, 4))
        .allMatch(call -> call.result().join() instanceof Result.Applied);
    held.release();
    assertThat(calls.get(0).result().join()).isInstanceOf(Result.Refused.class);
    assertThat(calls.get(1).result().join()).isInstanceOf(Result.Applied.class);
    assertThat(entry("key").heldBy(nonce(3))).isTrue();
  }

  @Test
  void anErrorOrAnExceededLimitFailsOnlyItsOwnOperation() {
    List<Call> calls =
        held.gather(create("poison", 1), create("k".repeat(513), 2), create("healthy", 3));
    held.release();

    assertThatThrownBy(calls.get(0).result()::join)
        .hasCauseInstanceOf(StoreException.class)
        .hasMessageContaining("poisoned");
    assertThatThrownBy(calls.get(1).result()::join)
        .hasCauseInstanceOf(IllegalArgumentException.class);
    assertThat(calls.get(2).result().join()).isInstanceOf(Result.Applied.class);
  }

  @Test
  void rowsThatOpenTransactionsLockHoldUpOnlyTheirOwnOperations() throws SQLException {
    Entry running = applied(create("updated", 1));
    for (Operation blocked :
        List.of(create("inserted", 2), put("updated", 3, Guard.owner(running), "late"))) {
      String key = blocked.key();
      try (Connection open = locking(put(key, 4, blocked.guard(), "first"))) {
        List<Call> calls = held.gather(blocked, create("a " + key, 5), create("z " + key, 6));
        held.release();

        assertThat(calls.subList(1, 3))
            .allMatch(call -> call.result().join() instanceof Result.Applied);
        applied(create("later " + key, 7));
        assertThat(calls.getFirst().result()).isNotDone();
        open.commit();
        assertThat(calls.getFirst().result().join()).isInstanceOf(Result.Refused.class);
      }
    }
  }

  @Test
  void aLoneOperationThatWaitsDoesNotHoldUpTheNext() throws SQLException {
    PostgresStore store = PostgresStore.over(pool, PATIENT, SCHEMA);
    CompletableFuture<Result> slow;
    try (Connection delaying = delayingSlowCommits()) {
      slow = CompletableFuture.supplyAsync(() -> store.apply(create("slow", 1)));
      awaitLockWait();

      assertThat(store.apply(create("next", 2))).isInstanceOf(Result.Applied.class);
      assertThat(slow).isNotDone();
    }
    assertThat(slow.join()).isInstanceOf(Result.Applied.class);
  }

  /** The interrupt closes the connection of the virtual thread that sends the group. */
  @Test
  void interruptsFailNobodyAndAreKept() throws SQLException {
    List<Call> calls = held.gather(create("a", 1), create("b", 2), create("slow", 3));
    try (Connection delaying = delayingSlowCommits()) {
      calls.get(0).thread().interrupt();
      calls.get(1).thread().interrupt();
      held.release();
      awaitLockWait();
      calls.get(0).thread().interrupt();
      await("the group is sent again", () -> held.roundTrips() > 1);
    }

    assertThat(calls).allMatch(call -> call.result().join() instanceof Result.Applied);
    assertThat(calls).map(call -> call.flag().join()).containsExactly(true, true, false);
  }

  @Test
  void aTimeoutIsUnknownToAllAndRetriesFindTheirWrites() throws SQLException {
    HeldUpStore hasty =
        new HeldUpStore(pool, new PostgresOptions(Duration.ofSeconds(1), false), SCHEMA);
    Operation[] operations = {create("a", 1), create("slow", 2)};
    try (Connection delaying = delayingSlowCommits()) {
      assertThat(hasty.together(operations)).hasOnlyElementsOfType(Result.Unknown.class);
      assertThat(hasty.roundTrips()).isOne();
    }
    await("the commit ends", () -> store().read("slow").isPresent());

    long revision = entry("slow").revision();
    assertThat(held.together(operations))
        .allMatch(result -> result instanceof Result.Applied(Entry e) && e.revision() == revision);
  }

  @Test
  void onlyAppliedOperationsNotify() throws SQLException {
    applied(create("done", 1));
    try (Connection listening = database.getConnection();
        Statement statement = listening.createStatement()) {
      statement.execute("listen synod_entry");
      HeldUpStore notifying = new HeldUpStore(pool, PATIENT.withNotifications(), SCHEMA);
      notifying.together(create("a", 2), create("done", 3), create("z", 4));
      notifying.store().apply(create("lone", 5));

      List<String> keys = new ArrayList<>();
      while (!keys.contains("lone")) {
        Stream.of(listening.unwrap(PGConnection.class).getNotifications(0))
            .map(PGNotification::getParameter)
            .forEach(hex -> keys.add(new String(HexFormat.of().parseHex(hex), UTF_8)));
      }
      assertThat(keys).containsExactly("a", "z", "lone");
      notifying.store().close();
    }
  }

  @Test
  void aGroupWorksIfSessionsDefaultToAnotherIsolationLevel() {
    PGSimpleDataSource strict = SharedEngine.engine().dataSource();
    strict.setDatabaseName("groups");
    strict.setOptions("-c default_transaction_isolation=serializable");
    HeldUpStore other = new HeldUpStore(strict, PATIENT, SCHEMA);

    assertThat(other.together(create("a", 1), create("b", 2)))
        .hasOnlyElementsOfType(Result.Applied.class);
    assertThat(ask("select count(distinct xmin::text) from app.synod_entry")).isEqualTo("1");
  }

  @Test
  void aPlanForAnEmptyTableUsesOnlyThePrimaryKey() throws SQLException {
    StoreDatabase.execute(pool, "vacuum analyze app.synod_entry");
    Entry absent = new Entry("b", Bytes.EMPTY, 1, nonce(1), false, LONG);
    List<Operation> group = List.of(create("a", 2), put("b", 3, Guard.owner(absent), ""));
    try (Connection connection = SCHEMA.qualifying(database.getConnection());
        Statement statement = connection.createStatement()) {
      connection.setAutoCommit(false);
      CombinedPuts.combine(connection, "select " + CombinedPuts.COMBINE, group, false);

      ResultSet scanned =
          statement.executeQuery(
              "select string_agg(relname, ' ') from pg_class"
                  + " where relname ~ '^.ynod_entry' and pg_stat_get_xact_numscans(oid) > 0");
      scanned.next();
      assertThat(scanned.getString(1)).isEqualTo("synod_entry_pkey");
    }
  }
}
