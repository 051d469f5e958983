package dev.synod.replicas;

import static dev.synod.replicas.ReadConsistency.READ_YOUR_WRITES;
import static dev.synod.replicas.ReadConsistency.SEQUENTIAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.core.guarantee.Consistency;
import dev.synod.core.guarantee.Verdict;
import dev.synod.fixtures.MysqlServer;
import dev.synod.fixtures.Ports;
import dev.synod.fixtures.PostgresPrograms;
import dev.synod.fixtures.Program;
import dev.synod.fixtures.ReplicatedServers;
import dev.synod.fixtures.ReplicatedServers.Engine;
import dev.synod.replicas.RoutedShop.Client;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The set-ups that keep the guarantee, and the reasons for which others are refused. */
@RequiresTool({"pgbouncer", "mariadbd", "mysql"})
@Timeout(300)
class ReplicaSetupTest {

  private static ReplicatedServers servers;

  @BeforeAll
  static void start() {
    servers = ReplicatedServers.start(Engine.POSTGRESQL, 2);
  }

  @AfterAll
  static void stop() {
    servers.close();
  }

  @BeforeEach
  void reset() {
    RoutedShop.reset(servers, 2);
  }

  private static void assertRefused(
      String primary, String replica, ReadConsistency level, String reason) {
    assertThatThrownBy(
            () -> new RoutedShop(List.of(primary, replica), it -> it.consistency(level)).close())
        .isInstanceOf(ReplicaSetupException.class)
        .hasMessageContaining(reason);
  }

  private static String urlOf(int port) {
    return "jdbc:postgresql://127.0.0.1:" + port + "/shop?user=postgres&prepareThreshold=0";
  }

  /** Accepts connections on a loopback port, and relays them to the two standbys in turn. */
  private static ServerSocket balancer() throws IOException {
    ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    Thread.ofVirtual()
        .start(() -> {
          try {
            for (int turn = 0; true; turn++) {
              Socket client = listener.accept();
              Socket server =
                  new Socket(
                      InetAddress.getLoopbackAddress(), servers.postgres(1 + turn % 2).port());
              relay(client, server);
              relay(server, client);
            }
          } catch (IOException closed) {
            // The test has ended.
          }
        });
    return listener;
  }

  private static void relay(Socket from, Socket to) {
    Thread.ofVirtual()
        .start(() -> {
          try (to) {
            to.setTcpNoDelay(true);
            from.getInputStream().transferTo(to.getOutputStream());
          } catch (IOException closed) {
            // The other direction has ended.
          }
        });
  }

  private static Program pooler(Path directory, int port, int server) throws IOException {
    Path settings =
        Files.writeString(
            directory.resolve("pgbouncer.ini"),
            """
            [databases]
            shop = host=127.0.0.1 port=%s user=postgres
            [pgbouncer]
            listen_addr = 127.0.0.1
            listen_port = %s
            unix_socket_dir =
            auth_type = any
            pool_mode = transaction
            server_login_retry = 1
            default_pool_size = 3
            ignore_startup_parameters = extra_float_digits
            """
                .formatted(server, port));
    Program pooler =
        Program.start(
            directory, PostgresPrograms.unprivileged(List.of("pgbouncer", settings.toString())));
    pooler.awaitPort(port);
    return pooler;
  }

  @Test
  void aBalancerOfConnectionsKeepsTheGuarantee() throws Exception {
    try (ServerSocket balancer = balancer();
        RoutedShop shop =
            new RoutedShop(List.of(servers.url(0), urlOf(balancer.getLocalPort())), it -> it)) {
      shop.awaitReplicas();
      servers.pause(1);
      SessionHistory history = new SessionHistory(true);
      for (int round = 0; round < 8; round++) {
        history.recordRound(shop);
      }

      assertThat(history.check(Consistency.READ_YOUR_WRITES)).isInstanceOf(Verdict.Holds.class);
    }
  }

  @Test
  void theMaximumLagHoldsForEachServerBehindABalancer() throws Exception {
    try (ServerSocket balancer = balancer();
        RoutedShop shop =
            new RoutedShop(
                List.of(servers.url(0), urlOf(balancer.getLocalPort())),
                it -> it.maxLag(Duration.ofMillis(400)))) {
      shop.awaitReplicas();
      servers.pause(1);
      shop.client(null).put(0, 7);
      long written = System.nanoTime();
      RoutedShop.await(() -> System.nanoTime() - written > Duration.ofMillis(500).toNanos());

      shop.client(null)
          .request(() -> {
            try (Connection one = shop.beginRead();
                Connection two = shop.beginRead();
                Connection three = shop.beginRead()) {
              return assertThat(
                      List.of(
                          RoutedShop.select(one, 0),
                          RoutedShop.select(two, 0),
                          RoutedShop.select(three, 0)))
                  .containsOnly(7);
            }
          });
    }
  }

  @Test
  void anIdleStandbyReachesATokenAtTheStartOfAWalFile() throws Exception {
    try (Connection primary = DriverManager.getConnection(servers.url(0))) {
      servers.execute(0, "update register set val = 7", "select pg_switch_wal()");
      Position token = ReplicationLog.of(primary).ofPrimary(primary);

      // Another process may have written a record since, which then is longer than the header.
      assertThat(token.rangesBySource().get("1").getFirst().last() % (16 << 20)).isNotEqualTo(40);
    }
  }

  @Test
  void aPoolerOverSeveralStandbysIsRefused(@TempDir Path directory) throws Exception {
    int port = Ports.free();
    try (ServerSocket balancer = balancer();
        Program pooler = pooler(directory, port, balancer.getLocalPort())) {
      assertRefused(servers.url(0), urlOf(port), READ_YOUR_WRITES, "to several servers");
      assertThat(pooler.isAlive()).isTrue();
    }
  }

  @Test
  void aPoolerOverOneStandbyServesReadsAgainAfterARestart(@TempDir Path directory)
      throws Exception {
    int port = Ports.free();
    try (Program pooler = pooler(directory, port, servers.postgres(1).port());
        RoutedShop shop =
            new RoutedShop(
                List.of(servers.url(0), urlOf(port)), it -> it.consistency(SEQUENTIAL))) {
      shop.awaitReplicas();
      servers.kill(1);
      RoutedShop.await(() -> !shop.replicas.isAvailable("1"));
      assertThat(shop.client(null).get(0)).isZero();
      servers.restart(1);
      pooler.await(
          () -> shop.client(null).get(0) == 0 && shop.replicas.reads(ReadRoute.NO_TOKEN) > 0);
    }
  }

  @Test
  void aConnectionThatAWrapperUsesBeforeItIsReadOnlyIsCounted() throws Exception {
    try (RoutedShop shop = RoutedShop.on(servers, READ_YOUR_WRITES, 0, 1)) {
      shop.client(null)
          .request(() -> {
            try (Connection connection = shop.replicas.dataSource().getConnection()) {
              connection.getSchema();
              connection.setReadOnly(true);
              return RoutedShop.select(connection, 0);
            }
          });

      assertThat(shop.replicas.reads(ReadRoute.MARKED_LATE)).isOne();
    }
  }

  @Test
  void anAsynchronousCommitIsReadToo() throws Exception {
    String unflushed = servers.url(0) + "&options=-c%20synchronous_commit=off";
    try (RoutedShop shop = new RoutedShop(List.of(unflushed, servers.url(1)), it -> it)) {
      shop.awaitReplicas();
      Client client = shop.client(null);
      for (int value = 1; value <= 20; value++) {
        client.put(0, value);
        assertThat(client.get(0)).isEqualTo(value);
      }
    }
  }

  @Test
  void aUserWhoCannotSeeTheTimelineIsRefusedUntilThePrintedGrantHasRun() throws Exception {
    servers.execute(0, "create role app login", "grant all on register to app");
    servers.awaitCaughtUp(1);
    List<String> urls =
        List.of(
            servers.url(0).replace("=postgres", "=app"),
            servers.url(1).replace("=postgres", "=app"));

    assertRefused(urls.get(0), urls.get(1), READ_YOUR_WRITES, "GRANT pg_read_all_stats TO app;");
    servers.execute(0, "GRANT pg_read_all_stats TO app;");
    servers.awaitCaughtUp(1);
    try (RoutedShop shop = new RoutedShop(urls, it -> it.consistency(SEQUENTIAL))) {
      shop.awaitReplicas();
      assertThat(shop.client(null).get(0)).isZero();
      assertThat(shop.replicas.reads(ReadRoute.NO_TOKEN)).isOne();
    }
  }

  /** Aurora is recognized by its function {@code aurora_version}, which this test imitates. */
  @Test
  void auroraIsRefused() {
    servers
        .postgres(0)
        .create("aurora", "create function aurora_version() returns text return '17'");

    assertRefused(servers.postgres(0).url("aurora"), servers.url(1), READ_YOUR_WRITES, "Aurora");
  }

  @Test
  void anotherDatabaseAnUnknownUserAndAnotherEngineAreRefused() {
    assertRefused(
        servers.url(0), servers.postgres(1).url("postgres"), READ_YOUR_WRITES, "another database");
    assertRefused(
        servers.url(0),
        servers.url(1).replace("=postgres", "=nobody"),
        READ_YOUR_WRITES,
        "rejects the check");
    assertRefused(
        servers.url(0) + "&currentSchema=app", servers.url(1), READ_YOUR_WRITES, "search path");
    assertRefused("jdbc:h2:mem:other", servers.url(1), READ_YOUR_WRITES, "the primary is H2");
  }

  @Test
  void aReplicaThatIsDownAtStartupIsSkipped() throws Exception {
    try (RoutedShop shop = new RoutedShop(List.of(servers.url(0), urlOf(Ports.free())), it -> it)) {
      assertThat(shop.client(null).get(0)).isZero();
      assertThat(shop.replicas.reads(ReadRoute.REPLICAS_UNAVAILABLE)).isOne();
    }
  }

  @Test
  void mariadbAndMysqlNameTheSettingThatTheyLack() {
    try (MysqlServer unlogged = MysqlServer.mariadb();
        MysqlServer logged = MysqlServer.mariadb("--log-bin=binlog");
        MysqlServer mysql =
            MysqlServer.mysql(
                    "--gtid-mode=ON_PERMISSIVE",
                    "--enforce-gtid-consistency=ON",
                    "--replica-preserve-commit-order=OFF")
                .orElseThrow()) {
      String root = "&user=root";
      assertRefused(
          unlogged.url("mysql") + root, logged.url("mysql") + root, READ_YOUR_WRITES, "log_bin");
      assertRefused(
          logged.url("mysql") + root,
          unlogged.url("mysql") + root,
          SEQUENTIAL,
          "log_slave_updates");
      String url = mysql.url("mysql") + root;
      assertRefused(url, url, READ_YOUR_WRITES, "gtid_mode");
      mysql.administer("set global gtid_mode = ON");
      assertRefused(url, url, SEQUENTIAL, "replica_preserve_commit_order");
    }
  }

  @Test
  void aQueryThatWritesAfterAReadOnThePrimaryMovesTheToken() throws Exception {
    try (RoutedShop shop = RoutedShop.on(servers, ReadConsistency.READ_YOUR_WRITES, 0, 1)) {
      RoutedShop.Client client = shop.client(null);
      servers.pause(1);
      client.put(0, 1);

      client.request(() -> {
        try (Connection connection = shop.beginRead();
            Statement statement = connection.createStatement()) {
          RoutedShop.select(connection, 0);
          connection.commit();
          connection.setReadOnly(false);
          connection.setAutoCommit(true);
          servers.resume(1);
          servers.awaitCaughtUp(1);
          servers.pause(1);
          return statement.executeQuery("update register set val = 2 returning id").next();
        }
      });

      assertThat(client.get(0)).isEqualTo(2);
    }
  }
}
