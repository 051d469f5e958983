package dev.synod.replicas;

import static dev.synod.replicas.ReadConsistency.READ_YOUR_WRITES;
import static dev.synod.replicas.ReadConsistency.SEQUENTIAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.core.guarantee.Consistency;
import dev.synod.core.guarantee.Verdict;
import dev.synod.fixtures.ReplicatedServers;
import dev.synod.fixtures.ReplicatedServers.Engine;
import dev.synod.patterns.guard.Fence;
import dev.synod.patterns.guard.StoreFence;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.store.MemoryStore;
import dev.synod.replicas.RoutedShop.Client;
import dev.synod.testing.RequiresTool;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The routing without Spring, on a real primary with two replicas. */
@ParameterizedClass
@EnumSource(Engine.class)
@RequiresTool({"mariadbd", "mysql"})
@Timeout(300)
class SessionGuaranteesTest {

  private static ReplicatedServers servers;

  private final Engine engine;

  SessionGuaranteesTest(Engine engine) {
    this.engine = engine;
  }

  @BeforeParameterizedClassInvocation
  static void start(Engine engine) {
    servers = ReplicatedServers.start(engine, 2);
  }

  @AfterParameterizedClassInvocation
  static void stop() {
    servers.close();
  }

  @BeforeEach
  void reset() {
    RoutedShop.reset(servers, 2);
  }

  private static SessionHistory recordFaults(RoutedShop shop, boolean sendsTokens)
      throws Exception {
    SessionHistory history = new SessionHistory(sendsTokens);
    history.recordRound(shop);
    for (int replica : List.of(1, 2)) {
      servers.pause(replica);
      history.recordRound(shop);
      servers.resume(replica);
      history.recordRound(shop);
    }
    if (sendsTokens) {
      servers.pause(2);
      servers.kill(1);
      history.recordRoundAfterKill(shop);
      servers.restart(1);
      shop.awaitReplicas();
      history.recordRoundAfterKill(shop);
    }
    return history;
  }

  @ParameterizedTest
  @EnumSource(ReadConsistency.class)
  void theCheckerAcceptsEachLevelThroughPausesKillsAndRestarts(ReadConsistency level)
      throws Exception {
    try (RoutedShop shop = RoutedShop.on(servers, level, 0, 1, 2)) {
      assertThat(recordFaults(shop, true).check(Consistency.valueOf(level.name())))
          .isInstanceOf(Verdict.Holds.class);
      assertThat(shop.replicas.reads(ReadRoute.CAUGHT_UP)).isPositive();
    }
  }

  @Test
  void theCheckerRejectsBothLevelsWithoutTheToken() throws Exception {
    try (RoutedShop shop = RoutedShop.on(servers, SEQUENTIAL, 0, 1, 2)) {
      SessionHistory history = recordFaults(shop, false);

      assertThat(history.check(Consistency.READ_YOUR_WRITES)).isInstanceOf(Verdict.Violated.class);
      assertThat(history.check(Consistency.SEQUENTIAL)).isInstanceOf(Verdict.Violated.class);
    }
  }

  @ParameterizedTest
  @EnumSource(ReadConsistency.class)
  void onlyTheSequentialLevelNeverReturnsOlderDataOfAnotherClient(ReadConsistency level)
      throws Exception {
    try (RoutedShop shop = RoutedShop.on(servers, level, 0, 1, 2)) {
      servers.pause(1);
      shop.client(null).put(0, 7);
      servers.awaitCaughtUp(2);
      Client reader = shop.client(null);

      List<Integer> seen = List.of(reader.get(0), reader.get(0), reader.get(0), reader.get(0));

      assertThat(seen.equals(seen.stream().sorted().toList())).isEqualTo(level == SEQUENTIAL);
    }
  }

  @Test
  void aReadThatRollsBackMovesTheTokenToo() throws Exception {
    try (RoutedShop current = RoutedShop.on(servers, SEQUENTIAL, 0, 2);
        RoutedShop stale = RoutedShop.on(servers, SEQUENTIAL, 0, 1)) {
      servers.pause(1);
      current.client(null).put(0, 7);
      servers.awaitCaughtUp(2);
      Client reader = current.client(null);

      reader.request(() -> {
        try (Connection connection = current.beginRead()) {
          return RoutedShop.select(connection, 0);
        }
      });

      assertThat(stale.client(reader.token).get(0)).isEqualTo(7);
    }
  }

  @ParameterizedTest
  @EnumSource(ReadConsistency.class)
  void anInvalidOrForgedTokenCostsOneReadFromThePrimary(ReadConsistency level) throws Exception {
    try (RoutedShop shop = RoutedShop.on(servers, level, 0, 1)) {
      Client writer = shop.client(null);
      writer.put(0, 7);
      servers.awaitCaughtUp(1);
      String future =
          Objects.requireNonNull(writer.token).replaceFirst("[0-9a-f]+$", "fffffffffff~");

      for (String token : List.of("'; drop table register; --", "x".repeat(9_000), future)) {
        Client client = shop.client(token);
        long before = shop.replicas.reads(ReadRoute.CAUGHT_UP);

        assertThat(client.get(0)).isEqualTo(7);
        assertThat(client.token).isNotEqualTo(token).doesNotEndWith("~");
        servers.execute(0, "update register set val = val + 1 where id = 1");
        servers.awaitCaughtUp(1);
        assertThat(client.get(0)).isEqualTo(7);
        assertThat(shop.replicas.reads(ReadRoute.CAUGHT_UP)).isEqualTo(before + 1);
      }
    }
  }

  @Test
  void theSecondMissWaitsSoThatASequentialClientLeavesThePrimary() throws Exception {
    List<String> urls = List.of(servers.url(0), servers.url(1));
    try (RoutedShop shop =
        new RoutedShop(urls, it -> it.consistency(SEQUENTIAL).maxWait(Duration.ofMinutes(1)))) {
      shop.awaitReplicas();
      servers.pause(1);
      Client client = shop.client(null);
      client.put(0, 7);
      assertThat(client.get(0)).isEqualTo(7);
      assertThat(shop.replicas.reads(ReadRoute.REPLICAS_BEHIND)).isOne();

      Thread reader = Thread.currentThread();
      CompletableFuture<Void> resumed =
          CompletableFuture.runAsync(() -> {
            while (List.of(reader.getStackTrace()).stream()
                .noneMatch(at ->
                    at.getClassName().endsWith("ReadRouter")
                        && at.getMethodName().equals("await"))) {
              Thread.onSpinWait();
            }
            servers.resume(1);
            servers.execute(0, "update register set val = 1 where id = 1");
          });

      assertThat(client.get(0)).isEqualTo(7);
      assertThat(shop.replicas.reads(ReadRoute.WAITED)).isOne();
      resumed.join();
    }
  }

  @Test
  void aReplicaThatHasTimedOutIsNotWaitedForAgain() throws Exception {
    List<String> urls = List.of(servers.url(0), servers.url(1));
    try (RoutedShop shop =
        new RoutedShop(urls, it -> it.consistency(SEQUENTIAL).maxWait(Duration.ofMillis(500)))) {
      shop.awaitReplicas();
      servers.pause(1);
      Client client = shop.client(null);
      client.put(0, 7);
      long start = System.nanoTime();

      for (int read = 0; read < 60; read++) {
        assertThat(client.get(0)).isEqualTo(7);
      }

      // A wait in each read would take 30 seconds.
      assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(25));
    }
  }

  @Test
  void aLaggingReplicaIsSkippedEvenWithoutATokenUntilItCatchesUp() throws Exception {
    List<String> urls = List.of(servers.url(0), servers.url(1));
    try (RoutedShop shop = new RoutedShop(urls, it -> it.maxLag(Duration.ofSeconds(1)))) {
      shop.awaitReplicas();
      servers.pause(1);
      shop.client(null).put(0, 7);
      RoutedShop.await(() -> !shop.replicas.isAvailable("1"));

      assertThat(shop.client(null).get(0)).isEqualTo(7);
      assertThat(shop.replicas.reads(ReadRoute.REPLICAS_UNAVAILABLE)).isOne();
      servers.resume(1);
      shop.awaitReplicas();
    }
  }

  @Test
  void aReplicaRejectsAWriteAfterTheReadOnlyTransaction() throws Exception {
    try (RoutedShop shop = RoutedShop.on(servers, READ_YOUR_WRITES, 0, 1)) {
      shop.client(null)
          .request(() -> {
            try (Connection read = shop.beginRead()) {
              RoutedShop.select(read, 0);
              read.commit();
              read.setAutoCommit(true);
              read.setReadOnly(false);
              return assertThatThrownBy(() -> RoutedShop.update(read, 0, 7))
                  .isInstanceOf(SQLException.class);
            }
          });

      assertThat(servers.value(1, "select val from register where id = 0")).isEqualTo("0");
    }
  }

  @Test
  void aReadOnlyTransactionCannotWriteOnEitherServerWithAnyDriver() throws Exception {
    for (String driver :
        engine == Engine.POSTGRESQL ? List.of("") : List.of("jdbc:mariadb", "jdbc:mysql")) {
      List<String> urls =
          List.of(0, 1).stream()
              .map(index ->
                  driver.isEmpty()
                      ? servers.url(index)
                      : servers.url(index).replace("jdbc:mariadb", driver))
              .toList();
      // A driver's first connection loads classes and TLS, which can outlast the pool's timeout.
      DriverManager.getConnection(urls.getFirst()).close();
      try (RoutedShop shop = new RoutedShop(urls, it -> it.consistency(SEQUENTIAL))) {
        shop.awaitReplicas();
        for (String token : List.of("", "primary")) {
          assertThat(shop.client(token).get(0)).isZero();
          assertThatThrownBy(() ->
                  shop.client(token)
                      .request(() -> {
                        try (Connection connection = shop.beginRead()) {
                          RoutedShop.update(connection, 0, 7);
                          return connection;
                        }
                      }))
              .isInstanceOf(SQLException.class)
              .hasMessageMatching("(?is).*read.only.*");
        }
      }
    }
  }

  @Test
  void aSerializableTransactionRunsOnThePrimary() throws Exception {
    try (RoutedShop shop = RoutedShop.on(servers, READ_YOUR_WRITES, 0, 1)) {
      shop.client(null)
          .request(() -> {
            try (Connection connection = shop.beginRead()) {
              connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
              return RoutedShop.select(connection, 0);
            }
          });

      assertThat(shop.replicas.reads(ReadRoute.SERIALIZABLE)).isOne();
    }
  }

  @Test
  void aReadBetweenACommitAndTheReturnOfItsConnectionSeesTheCommit() throws Exception {
    try (RoutedShop shop = RoutedShop.on(servers, READ_YOUR_WRITES, 0, 1)) {
      servers.pause(1);

      int seen =
          shop.client(null)
              .request(() -> {
                try (Connection connection = shop.replicas.dataSource().getConnection()) {
                  RoutedShop.update(connection, 0, 7);
                  return shop.read(0);
                }
              });

      assertThat(seen).isEqualTo(7);
    }
  }

  @Test
  void anOpenReadOnAReplicaNeverMissesANestedWrite() throws Exception {
    try (RoutedShop shop = RoutedShop.on(servers, READ_YOUR_WRITES, 0, 1)) {
      servers.pause(1);

      shop.client(null)
          .request(() -> {
            try (Connection outer = shop.beginRead()) {
              outer.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
              RoutedShop.select(outer, 0);
              shop.write(0, 7);
              assertThatThrownBy(() -> RoutedShop.select(outer, 0))
                  .hasMessageContaining("Retry the transaction");
              servers.resume(1);
              servers.awaitCaughtUp(1);
              return assertThat(RoutedShop.select(outer, 0)).isEqualTo(7);
            }
          });
    }
  }

  @Test
  void aStatementThatIsReusedInALaterTransactionSeesTheWritesBetweenThem() throws Exception {
    try (RoutedShop shop = RoutedShop.on(servers, READ_YOUR_WRITES, 0, 1)) {
      shop.client(null)
          .request(() -> {
            try (Connection reads = shop.beginRead()) {
              reads.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
              PreparedStatement query =
                  reads.prepareStatement("select val from register where id = 0");
              for (int value = 1; value <= 3; value++) {
                servers.pause(1);
                shop.write(0, value);
                assertThatThrownBy(query::executeQuery)
                    .hasMessageContaining("Retry the transaction");
                servers.resume(1);
                servers.awaitCaughtUp(1);
                ResultSet row = query.executeQuery();
                assertThat(row.next() ? row.getInt(1) : 0).isEqualTo(value);
                reads.rollback();
              }
              return assertThat(query.getConnection()).isSameAs(reads);
            }
          });
    }
  }

  /** Each engine shows a commit before the position that the check reads includes the commit. */
  @Test
  void thePositionAfterAReadCoversACommitThatIsStillBeingApplied() throws Exception {
    try (Connection primary = DriverManager.getConnection(servers.url(0));
        Connection replica = DriverManager.getConnection(servers.url(1));
        Connection applier = DriverManager.getConnection(servers.url(1))) {
      ReplicationLog log = ReplicationLog.of(primary);
      servers.pause(1);
      switch (engine) {
        case POSTGRESQL -> {
          RoutedShop.update(primary, 0, 7);
          RoutedShop.await(() ->
              servers
                  .value(1, "select pg_last_wal_receive_lsn() > pg_last_wal_replay_lsn()")
                  .equals("t"));
        }
        case MARIADB -> {}
        case MYSQL ->
            applier
                .createStatement()
                .execute("set gtid_next = '3e11fa47-71ca-11e1-9e33-c80aa9429562:1'");
      }
      Position checked = log.ofReplica(replica).applied().orElseThrow();
      replica.setAutoCommit(false);

      // MariaDB's check is made to trail, because its window cannot be held open.
      Position before = engine == Engine.MARIADB ? Position.START : checked;
      assertThat(before.includes(log.commitRead(replica, before))).isFalse();
    }
  }

  @Test
  void theHolderOfAFencingTokenReadsThePrimary() throws Exception {
    Fence fence =
        new StoreFence(Leases.over(new MemoryStore(InstantSource.system())), Duration.ofMinutes(1));
    try (RoutedShop shop = RoutedShop.on(servers, READ_YOUR_WRITES, 0, 1)) {
      servers.pause(1);
      shop.client(null).put(0, 7);

      assertThat(
              shop.client(null)
                  .request(() -> {
                    fence.admit("register", 2);
                    return shop.read(0);
                  }))
          .isEqualTo(7);
    }
  }

  @Test
  void underLoadNoReadIsStaleAndEachTokenCoversWhatWasRead() throws Exception {
    AtomicBoolean isDone = new AtomicBoolean();
    try (RoutedShop shop = RoutedShop.on(servers, SEQUENTIAL, 0, 1, 2)) {
      CompletableFuture<Void> load =
          CompletableFuture.runAsync(() -> {
            try (Connection connection = shop.replicas.dataSource().getConnection()) {
              for (int value = 1; !isDone.get(); value++) {
                RoutedShop.update(connection, 1, value);
              }
            } catch (SQLException failure) {
              throw new AssertionError(failure);
            }
          });
      Client client = shop.client(null);
      int latest = 0;
      try {
        for (int round = 1; round <= Integer.getInteger("synod.rounds", 300); round++) {
          if (round % 10 == 0) {
            client.put(0, round);
          }
          int own = round / 10 * 10;
          int seen =
              client.request(() -> {
                try (Connection connection = shop.beginRead()) {
                  connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
                  int value = RoutedShop.select(connection, 1);
                  assertThat(RoutedShop.select(connection, 0)).isEqualTo(own);
                  connection.commit();
                  return value;
                }
              });
          assertThat(seen).isGreaterThanOrEqualTo(latest);
          latest = seen;
        }
      } finally {
        isDone.set(true);
        load.join();
      }
    }
  }
}
