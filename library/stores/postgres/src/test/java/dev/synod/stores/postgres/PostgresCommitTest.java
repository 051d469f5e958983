package dev.synod.stores.postgres;

import static dev.synod.patterns.conformance.StoreUnderTest.claim;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.zaxxer.hikari.HikariDataSource;
import dev.synod.fixtures.PostgresServer;
import dev.synod.fixtures.UsesSharedServer;
import dev.synod.patterns.commit.Branch;
import dev.synod.patterns.commit.CommitException;
import dev.synod.patterns.commit.CommitException.Outcome;
import dev.synod.patterns.commit.CommitOptions;
import dev.synod.patterns.commit.Decision;
import dev.synod.patterns.commit.InDoubt;
import dev.synod.patterns.commit.JdbcParticipant;
import dev.synod.patterns.commit.Participant;
import dev.synod.patterns.commit.ParticipantException;
import dev.synod.patterns.commit.TransactionId;
import dev.synod.patterns.commit.TransferContract;
import dev.synod.patterns.commit.TwoPhaseCommit;
import dev.synod.patterns.commit.Vote;
import dev.synod.patterns.host.JvmHost;
import dev.synod.patterns.lease.Backoff;
import dev.synod.patterns.lease.LeaseOptions;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.observation.Observer;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.Result;
import dev.synod.patterns.store.SeveralKeys.Answer;
import dev.synod.testing.Essential;
import dev.synod.testing.GuideCode;
import dev.synod.testing.Integration;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

/** Transactions over two databases of a server that prepares. */
@Integration
@UsesSharedServer
@Essential
class PostgresCommitTest implements TransferContract<Connection> {

  private static final List<String> NAMES = List.of("orders", "stock");
  private static final Map<String, HikariDataSource> POOLS = new TreeMap<>();
  private static PostgresServer engine;

  private PostgresStore store;

  @BeforeAll
  static void start() {
    // A failed test may leave prepared transactions, whose locks would block the next for ever.
    engine = StoreDatabase.start("max_prepared_transactions=20", "lock_timeout=1min");
    NAMES.forEach(name -> StoreDatabase.execute(engine.dataSource(), "create database " + name));
    POOLS.put("postgres", SharedEngine.pool(engine.dataSource()));
    for (String name : NAMES) {
      PGSimpleDataSource database = engine.dataSource();
      database.setDatabaseName(name);
      POOLS.put(name, SharedEngine.pool(database));
      execute(name, "create table account (balance int not null)");
    }
  }

  @AfterAll
  static void stop() {
    POOLS.values().forEach(HikariDataSource::close);
    engine.close();
  }

  private static void execute(String database, String sql) {
    StoreDatabase.execute(POOLS.get(database), sql);
  }

  @BeforeEach
  void open() {
    StoreDatabase.clear(engine);
    NAMES.forEach(
        name -> execute(name, "truncate account; insert into account values (" + TOTAL / 2 + ")"));
    store = PostgresStore.over(POOLS.get("postgres"), PostgresOptions.DEFAULT);
  }

  @AfterEach
  void close() {
    store.close();
  }

  @Override
  public CoordinationStore store() {
    return store;
  }

  @Override
  public List<Participant<Connection>> databases() {
    return NAMES.stream().map(PostgresCommitTest::participant).toList();
  }

  private static Participant<Connection> participant(String name) {
    return new JdbcParticipant(name, POOLS.get(name)::getConnection);
  }

  @Override
  public void add(Connection account, int amount) throws SQLException {
    try (account;
        Statement statement = account.createStatement()) {
      statement.executeUpdate("update account set balance = balance + " + amount);
    }
  }

  @Override
  public List<Integer> balances() throws SQLException {
    List<Integer> balances = new ArrayList<>();
    for (String name : NAMES) {
      try (Connection connection = POOLS.get(name).getConnection();
          Statement statement = connection.createStatement();
          ResultSet row = statement.executeQuery("select balance from account")) {
        row.next();
        balances.add(row.getInt(1));
      }
    }
    return balances;
  }

  @Override
  public void restart() {
    engine.killAndRestart();
  }

  @Test
  void aPartThatIsRolledBackByHandIsReported() {
    Participant<Connection> orders = participant("orders");
    Participant<Connection> stock = new RolledBackByHand(participant("stock"));

    assertThatExceptionOfType(CommitException.class)
        .isThrownBy(() ->
            undisturbed()
                .run(transaction -> {
                  add(transaction.join(orders), -1);
                  add(transaction.join(stock), 1);
                }))
        .withMessageContaining(
            "the decision was COMMITTED, but the opposite was applied manually in [stock]");
  }

  @Test
  void aSingleParticipantThatHasCaughtAnErrorIsReportedAsRolledBack() throws SQLException {
    List<Integer> before = balances();

    assertThatExceptionOfType(CommitException.class)
        .isThrownBy(() ->
            undisturbed()
                .run(transaction -> {
                  Connection orders = transaction.join(participant("orders"));
                  add(orders, -1);
                  try (Statement statement = orders.createStatement()) {
                    assertThatExceptionOfType(SQLException.class)
                        .isThrownBy(() -> statement.execute("select 1 / 0"));
                  }
                }))
        .matches(failure -> failure.outcome() == CommitException.Outcome.ROLLED_BACK);
    assertThat(balances()).isEqualTo(before);
  }

  /** Somebody is at work there between its vote and the decision. */
  private record RolledBackByHand(Participant<Connection> database)
      implements Participant<Connection> {

    @Override
    public String name() {
      return database.name();
    }

    @Override
    public Branch<Connection> begin(TransactionId transaction) {
      Branch<Connection> branch = database.begin(transaction);
      return new Branch<>() {
        @Override
        public Connection resource() {
          return branch.resource();
        }

        @Override
        public Vote prepare() {
          Vote vote = branch.prepare();
          database.end(transaction, Decision.ROLLED_BACK);
          return vote;
        }

        @Override
        public boolean end(Decision decision) {
          return branch.end(decision);
        }

        @Override
        public void close() {
          branch.close();
        }
      };
    }

    @Override
    public List<InDoubt> inDoubt() {
      return database.inDoubt();
    }

    @Override
    public boolean end(TransactionId transaction, Decision decision) {
      return database.end(transaction, decision);
    }

    @Override
    public Optional<Decision> outcome(String receipt) {
      return database.outcome(receipt);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aConstraintThatIsCheckedLastRollsBack(boolean alone) throws SQLException {
    execute("stock", "drop table if exists item; create table item (id int unique deferrable)");

    assertThatExceptionOfType(CommitException.class)
        .isThrownBy(() ->
            undisturbed()
                .run(transaction -> {
                  if (!alone) {
                    add(transaction.join(participant("orders")), -1);
                  }
                  try (Statement statement =
                      transaction.join(participant("stock")).createStatement()) {
                    statement.execute("set constraints all deferred");
                    statement.execute("insert into item values (1), (1)");
                  }
                }))
        .satisfies(failed -> assertThat(failed.outcome()).isEqualTo(Outcome.ROLLED_BACK))
        .withMessageContaining("stock failed to " + (alone ? "commit" : "prepare"))
        .withStackTraceContaining("duplicate key");
    assertThat(balances()).containsExactly(TOTAL / 2, TOTAL / 2);
  }

  @Test
  void aConnectionThatOnlyReadsPreparesNothing() throws SQLException {
    Participant<Connection> reader =
        new JdbcParticipant(
            "stock",
            () -> {
              Connection connection = POOLS.get("stock").getConnection();
              connection.setReadOnly(true);
              return connection;
            });

    undisturbed()
        .run(transaction -> {
          add(transaction.join(participant("orders")), -1);
          assertThatExceptionOfType(SQLException.class)
              .isThrownBy(() -> transaction.join(reader).commit())
              .withMessageContaining("TwoPhaseCommit commits when the callback returns");
          try (Statement statement = transaction.join(reader).createStatement()) {
            statement.execute("select balance from account");
          }
        });

    assertThat(balances()).containsExactly(TOTAL / 2 - 1, TOTAL / 2);
  }

  /** By then the pool may have lent it to somebody else. */
  @Test
  void aConnectionThatIsKeptIsOfNoUseAfterTheTransaction() throws SQLException {
    Connection kept = undisturbed().call(transaction -> transaction.join(participant("orders")));

    assertThatExceptionOfType(SQLException.class)
        .isThrownBy(kept::createStatement)
        .withMessage(
            "cannot call createStatement on participant 'orders': the transaction has ended");
    assertThat(kept.isClosed()).isTrue();
  }

  @Test
  void aServerThatDoesNotPrepareSaysWhatToChange() {
    Participant<Connection> other = new JdbcParticipant("o", SharedEngine.pool()::getConnection);

    assertThatExceptionOfType(ParticipantException.class)
        .isThrownBy(() -> undisturbed().run(transaction -> transaction.join(other)))
        .withMessageContaining("max_prepared_transactions is 0, which disables two-phase commit");
  }

  @Test
  void theCodeOfTheGuideDoesWhatItSays() throws Exception {
    execute("orders", "drop table if exists purchase; create table purchase (what text)");
    execute("stock", "drop table if exists item; create table item (name text, amount int)");
    for (String name : NAMES) {
      String url = "jdbc:postgresql://127.0.0.1:%d/%s?user=postgres";
      System.setProperty(name + ".url", url.formatted(engine.port(), name));
    }

    for (GuideCode block : GuideCode.of("docs/libraries/two-phase-commit.md")) {
      assertThat(block.run()).as(block.toString()).isEqualTo(block.printed());
    }
  }

  /** PostgreSQL does not prepare a transaction that has notified. */
  @Test
  void aStoreThatNotifiesJoinsAPart() throws SQLException {
    PostgresOptions hinting = PostgresOptions.DEFAULT.withNotifications();
    try (PostgresStore notifying = PostgresStore.over(POOLS.get("postgres"), hinting)) {
      undisturbed()
          .run(transaction -> {
            add(transaction.join(participant("orders")), -1);
            CoordinationStore joined = notifying.joining(transaction.join(participant("postgres")));
            assertThat(joined.apply(claim("one", 1))).isInstanceOf(Result.Applied.class);
            assertThat(joined.severalKeys().orElseThrow().applyAll(List.of(claim("two", 2))))
                .isInstanceOf(Answer.AllApplied.class);
          });
    }

    assertThat(store.read("one")).isPresent();
    assertThat(store.read("two")).isPresent();
  }

  /** The only connection is that of the transaction, so its decision cannot be stored. */
  @Test
  void aPoolThatIsUsedUpIsNamed() throws SQLException {
    try (HikariDataSource shared = SharedEngine.pool(engine.dataSource(), 1)) {
      TwoPhaseCommit commit = impatient(PostgresStore.over(shared, PostgresOptions.DEFAULT));
      Participant<Connection> busy = new JdbcParticipant("busy", shared::getConnection);
      Participant<Connection> stock = participant("stock");
      commit.run(transaction -> {}); // begins an era

      assertThatExceptionOfType(CommitException.class)
          .isThrownBy(() ->
              commit.run(transaction -> {
                transaction.join(busy).createStatement().execute("create table busy (id int)");
                add(transaction.join(stock), 1);
              }))
          .withMessageContaining(shared.getPoolName() + " - Connection is not available")
          .satisfies(failure -> assertThat(failure.outcome()).isEqualTo(Outcome.UNDECIDED));
      commit.recovery(busy, stock).decide(doubt(busy), Decision.ROLLED_BACK, "a test");
      assertThat(commit.recovery(busy, stock).run()).hasSize(2);
    }
  }

  private static TwoPhaseCommit impatient(CoordinationStore store) {
    LeaseOptions once = new LeaseOptions(Backoff.DEFAULT, Duration.ofMillis(1), 1_000, 3);
    Leases leases = new Leases(store, new JvmHost(), Observer.logging(), once);
    return new TwoPhaseCommit(leases, CommitOptions.DEFAULT);
  }

  private static TransactionId doubt(Participant<?> participant) {
    return participant.inDoubt().getFirst().transaction();
  }
}
