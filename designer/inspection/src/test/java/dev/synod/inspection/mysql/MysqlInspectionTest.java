package dev.synod.inspection.mysql;

import static dev.synod.inspection.mysql.Remedies.follow;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.synod.fixtures.MysqlServer;
import dev.synod.inspection.server.Finding;
import dev.synod.inspection.server.Finding.Outcome;
import dev.synod.inspection.server.Inspection;
import dev.synod.inspection.server.InspectionException;
import dev.synod.inspection.server.Redundancy;
import dev.synod.inspection.server.Schema;
import dev.synod.inspection.server.Schema.Bound;
import dev.synod.inspection.server.Schema.Reference;
import dev.synod.inspection.server.Schema.Table;
import dev.synod.inspection.server.Schema.Unique;
import dev.synod.inspection.server.Snapshot;
import dev.synod.inspection.server.SyncTimer;
import dev.synod.inspection.server.Urgency;
import dev.synod.inspection.sql.Check;
import dev.synod.inspection.sql.ReadingSession;
import dev.synod.inspection.timing.CommitPlan.Wait;
import dev.synod.inspection.timing.CommitRun;
import dev.synod.inspection.timing.CommitTimes;
import dev.synod.inspection.timing.DiskTime;
import dev.synod.inspection.timing.StillClock;
import dev.synod.inspection.workload.Rates;
import dev.synod.inspection.workload.Sampled;
import dev.synod.testing.Essential;
import dev.synod.testing.GuideCode;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.net.Socket;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The same on MariaDB and on MySQL, by a role with the rights that the guide gives. */
@RequiresTool("mariadbd")
@Essential
class MysqlInspectionTest {

  private static final String GUIDE = "docs/review/running-database.md";

  private static final String FILTER = "--binlog-ignore-db=scratch";

  private static List<MysqlServer> servers = List.of();

  @BeforeAll
  static void start() throws IOException {
    MysqlServer mariadb =
        MysqlServer.mariadb("--performance-schema=ON", "--log-bin=log", "--server-id=1", FILTER);
    servers = Stream.concat(Stream.of(mariadb), MysqlServer.mysql(FILTER).stream()).toList();
    String rights = GuideCode.after("### MariaDB and MySQL", GUIDE);
    for (MysqlServer server : servers) {
      server.execute("", "create database shop", "create database scratch", "create user synod");
      for (String right : rights.split(";\\s*", -1)) {
        boolean other = right.contains("slave monitor") && server != mariadb;
        if (!right.isBlank() && !other) {
          server.execute("", right);
        }
      }
      server.execute(
          "shop",
          "create table customers (id int auto_increment primary key, email varchar(99) unique)",
          "create table articles (code varchar(9) primary key, stock int check (stock >= 0))",
          """
          create table orders (id int auto_increment primary key, customer int, article varchar(9),
                               constraint who foreign key (customer) references customers (id),
                               constraint what foreign key (article) references articles (code))
          """,
          "insert into customers (email) values ('ann')",
          "insert into articles values ('hat', 100)");
    }
  }

  @AfterAll
  static void stop() {
    servers.forEach(MysqlServer::close);
  }

  static List<MysqlServer> servers() {
    return servers;
  }

  private static Inspection open(MysqlServer server) {
    return MysqlInspection.open(server.url("shop"), "synod", null);
  }

  @ParameterizedTest(autoCloseArguments = false)
  @MethodSource("servers")
  void tablesAndRules(MysqlServer server) {
    try (Inspection inspection = open(server)) {
      Schema schema = inspection.schema();

      assertThat(schema.tables())
          .extracting(Table::name)
          .containsExactlyInAnyOrder("customers", "articles", "orders");
      assertThat(schema.rules())
          .contains(
              new Unique("customers", List.of("email"), "email"),
              new Unique("articles", List.of("code"), "articles_key"))
          .hasSize(3)
          .anySatisfy(rule ->
              assertThat(rule)
                  .isInstanceOfSatisfying(
                      Bound.class, bound -> assertThat(bound.column()).isEqualTo("stock")));
      assertThat(schema.references())
          .containsExactlyInAnyOrder(
              new Reference(
                  "orders", List.of("customer"), "customers", List.of("id"), false, "who"),
              new Reference(
                  "orders", List.of("article"), "articles", List.of("code"), false, "what"));
      assertThat(schema.unknown())
          .hasSize(server == servers.getFirst() ? 1 : 0)
          .allMatch(line -> line.startsWith("which tables a transaction writes together"));
    }
  }

  @ParameterizedTest(autoCloseArguments = false)
  @MethodSource("servers")
  void operationsGetTheirDurationsAndBatchSizes(MysqlServer server) throws Exception {
    server.administer(
        "create database timed",
        "grant references on timed.* to synod",
        "create table timed.notes (id int primary key)",
        "create table timed.log (n int)",
        "insert into timed.notes values (1)",
        "update performance_schema.setup_consumers set enabled = 'YES'"
            + " where name = 'events_statements_cpu'");
    try (Inspection inspection = MysqlInspection.open(server.url("timed"), "synod", null);
        Connection application =
            DriverManager.getConnection(
                server.url("timed") + "&user=root&useServerPrepStmts=true");
        PreparedStatement lookup = application.prepareStatement("select sleep(0.2) from notes")) {
      Sampled sampled =
          Sampled.during(
              inspection,
              () -> {
                server.execute(
                    "timed",
                    "select id from notes where id = 1",
                    "select id from notes where id = 2",
                    "select sleep(0.3) from (select id from timed.notes) n",
                    "insert ignore into log values (1), (2), (3)");
                return null;
              });
      Sampled prepared = Sampled.during(inspection, lookup::execute);

      assertThat(sampled.slowest("notes").durationMs()).isBetween(300.0, 3_000.0);
      assertThat(sampled.operations("notes")).anyMatch(each -> each.durationMs() < 100);
      assertThat(sampled.operation("log", "insert").batchSize()).isEqualTo(3);
      if (server == servers.getFirst()) {
        assertThat(prepared.text())
            .contains("prepared on the server")
            .doesNotContain("durationMs:");
      } else {
        assertThat(prepared.slowest("notes").durationMs()).isGreaterThanOrEqualTo(200);
        assertThat(sampled.operation("log", "insert").durationMs()).isPositive();
      }
    } finally {
      server.administer("drop database timed");
    }
  }

  @ParameterizedTest(autoCloseArguments = false)
  @MethodSource("servers")
  void ratesAreThoseOfTheApplication(MysqlServer server) {
    try (Inspection inspection = open(server)) {
      Schema schema = inspection.schema();
      Snapshot first = inspection.counters();
      for (int number = 0; number < 20; number++) {
        server.execute(
            "shop",
            "insert into orders (customer, article) values (1, 'hat')",
            "select stock from articles where code = 'hat'",
            "update articles set stock = stock - 1 where code = 'hat'");
      }
      Snapshot second = inspection.counters();
      double rate = 20 / (second.seconds() - first.seconds());

      assertThat(Rates.between(schema, first, second))
          .containsEntry("articles", new Rates(rate, 0, rate, 0))
          .containsEntry("orders", new Rates(0, rate, 0, 0));
    }
  }

  @Test
  void tablesThatATransactionWrites() throws SQLException {
    MysqlServer server = servers.getLast();
    try (Inspection inspection = open(server);
        Connection connection = server.connect("shop");
        Statement statement = connection.createStatement()) {
      connection.setAutoCommit(false);
      statement.execute("insert into orders (customer, article) values (1, 'hat')");
      assertThat(inspection.openTransactions()).isEmpty();
      statement.execute("update articles set stock = 9");

      // MariaDB does not note locks, unless it is told to.
      if (inspection.engine().equals("MySQL")) {
        assertThat(inspection.openTransactions()).containsExactly(Set.of("orders", "articles"));
      }
    }
  }

  @Test
  void aServerThatDoesNotCountTablesCountsStatements() {
    try (MysqlServer plain = MysqlServer.mariadb("--innodb-doublewrite=0")) {
      plain.execute("", "create database shop", "create table shop.notes (id int primary key)");
      try (Inspection inspection = MysqlInspection.open(plain.url("shop"), "root", null)) {
        Schema schema = inspection.schema();
        Snapshot idle = inspection.counters();
        inspection.schema();
        Snapshot first = inspection.counters();
        assertThat(first.tables()).as("its own queries are no load").isEqualTo(idle.tables());
        plain.execute("shop", "insert into notes values (1)", "insert into notes values (2)");
        Snapshot second = inspection.counters();

        assertThat(schema.unknown())
            .singleElement()
            .asString()
            .contains("performance_schema is off");
        assertThat(finding(inspection, MysqlChecks.BACKUPS).outcome()).isEqualTo(Outcome.FOUND);
        assertThat(List.of(MysqlChecks.NO_REPLICA, MysqlChecks.NO_SYNCHRONOUS))
            .allMatch(check -> finding(inspection, check).mend().contains("set log_bin"));
        assertThat(finding(inspection, MysqlChecks.TORN_PAGES).outcome()).isEqualTo(Outcome.FOUND);
        assertThat(Rates.between(schema, first, second).get(Snapshot.SERVER).inserts())
            .isEqualTo(2 / (second.seconds() - first.seconds()));
      }
    }
  }

  private static Finding ask(MysqlServer server, Check<?> check) {
    try (Inspection inspection = open(server)) {
      return finding(inspection, check);
    }
  }

  private static Finding finding(Inspection inspection, Check<?> check) {
    return inspection.findings().stream()
        .filter(finding -> finding.cause().equals(check.cause()))
        .findFirst()
        .orElseThrow();
  }

  private static void assertFound(MysqlServer server, Check<?> check, String measured) {
    Finding finding = ask(server, check);
    assertThat(finding.outcome()).as(finding.toString()).isEqualTo(Outcome.FOUND);
    assertThat(finding.measured()).contains(measured);
  }

  private static void assertNone(MysqlServer server, Check<?> check) {
    Finding finding = ask(server, check);
    assertThat(finding.outcome()).as(finding.toString()).isEqualTo(Outcome.NONE);
  }

  private static void assertRemedyClears(MysqlServer server, Check<?> check) {
    follow(server, ask(server, check).mend());
    assertNone(server, check);
  }

  @ParameterizedTest(autoCloseArguments = false)
  @MethodSource("servers")
  void theFlushIntervalIsTheLossUnlessTheBinaryLogIsNotFlushed(MysqlServer server) {
    server.execute(
        "",
        "set global innodb_flush_log_at_trx_commit = 2, global innodb_flush_log_at_timeout = 600",
        "set global sync_binlog = 1");
    assertThat(ask(server, MysqlChecks.COMMITS).detail()).isEqualTo(new Finding.Detail.Loss(600));
    server.execute("", "set global innodb_flush_log_at_timeout = 1, global sync_binlog = 0");
    assertThat(ask(server, MysqlChecks.COMMITS).detail()).isEqualTo(Finding.Detail.NONE);
    assertRemedyClears(server, MysqlChecks.COMMITS);
    if (server == servers.getFirst()) {
      server.execute("", "set global innodb_flush_log_at_trx_commit = 3");
      assertNone(server, MysqlChecks.COMMITS);
    }
    server.execute("", "set global innodb_flush_log_at_trx_commit = 1");
  }

  /** One server plays both parts, so no replica replies and commits would hang. */
  @Test
  void mysqlAcceptsTheStatementsForSemiSynchronousReplication() {
    MysqlServer server = servers.getLast();
    assumeTrue(servers.size() > 1, "MySQL is not installed");
    server.execute(
        "",
        "change replication source to source_host = '127.0.0.1', source_port = %d"
            .formatted(server.port()));
    try {
      follow(server, ask(server, MysqlChecks.NO_SYNCHRONOUS).mend());

      assertFound(server, MysqlChecks.HANGING, "1 replica required, 0 connected");
      assertRemedyClears(server, MysqlChecks.HANGING);
      assertRemedyClears(server, MysqlChecks.WRITABLE);
    } finally {
      server.execute(
          "",
          "set global read_only = off",
          "stop replica",
          "reset replica all",
          "uninstall plugin rpl_semi_sync_source",
          "uninstall plugin rpl_semi_sync_replica");
    }
  }

  @ParameterizedTest(autoCloseArguments = false)
  @MethodSource("servers")
  void troubleIsFound(MysqlServer server) {
    server.execute("", "set global sync_binlog = 1");
    assertNone(server, MysqlChecks.COMMITS);
    server.execute("", "set global innodb_flush_log_at_trx_commit = 2");
    assertFound(server, MysqlChecks.COMMITS, "innodb_flush_log_at_trx_commit 2");
    assertRemedyClears(server, MysqlChecks.COMMITS);

    assertNone(server, MysqlChecks.TORN_PAGES);
    assertNone(server, MysqlChecks.ENGINES);
    assertNone(server, MysqlChecks.NO_KEY);
    assertNone(server, MysqlChecks.IDS);
    server.execute(
        "shop",
        "create table visits (at int) engine = MyISAM",
        "create table tickets (id tinyint auto_increment primary key) auto_increment = 100");
    assertFound(server, MysqlChecks.ENGINES, "visits in MyISAM");
    assertFound(server, MysqlChecks.NO_KEY, "visits");
    assertFound(server, MysqlChecks.IDS, "tickets.id: 79% used");
    assertRemedyClears(server, MysqlChecks.ENGINES);
    assertRemedyClears(server, MysqlChecks.IDS);
    server.execute("shop", "drop table visits, tickets");

    assertNone(server, MysqlChecks.REPLICA);
    assertNone(server, MysqlChecks.FILTERED);
    try (Inspection inspection = MysqlInspection.open(server.url("scratch"), "root", null)) {
      assertThat(finding(inspection, MysqlChecks.FILTERED).measured())
          .isEqualTo("binlog_ignore_db scratch");
    }
    assertFound(server, MysqlChecks.NO_REPLICA, "0 replicas");
    assertFound(server, MysqlChecks.NO_SYNCHRONOUS, "no replica");
  }

  @ParameterizedTest(autoCloseArguments = false)
  @MethodSource("servers")
  void connectionsThatRunOut(MysqlServer server) throws SQLException {
    assertNone(server, MysqlChecks.CONNECTIONS);
    List<Connection> open = new ArrayList<>();
    try (Inspection inspection = open(server)) {
      for (int client = 0; client < 8; client++) {
        open.add(server.connect(""));
      }
      server.execute("", "set global max_connections = 10");
      assertThat(finding(inspection, MysqlChecks.CONNECTIONS).outcome()).isEqualTo(Outcome.FOUND);
    } finally {
      try (Statement statement = open.getFirst().createStatement()) {
        statement.execute("set global max_connections = default");
      }
      for (Connection connection : open) {
        connection.close();
      }
    }
  }

  /** The clock of the first session is two hours ahead; the second has only another time zone. */
  @ParameterizedTest(autoCloseArguments = false)
  @MethodSource("servers")
  void transactionsThatNobodyEnds(MysqlServer server) throws SQLException {
    try (Connection connection = server.connect("shop");
        Statement statement = connection.createStatement()) {
      connection.setAutoCommit(false);
      statement.execute("update articles set stock = stock + 1");
      String later = "set timestamp = unix_timestamp() + 7200";

      server.await(
          () -> askAfter(server, later, MysqlChecks.OLD_TRANSACTION).outcome() == Outcome.FOUND);
      assertThat(
              askAfter(server, "set time_zone = '+13:00'", MysqlChecks.OLD_TRANSACTION).outcome())
          .isEqualTo(Outcome.NONE);

      follow(server, askAfter(server, later, MysqlChecks.OLD_TRANSACTION).mend());
      assertThat(connection.isValid(1)).isFalse();
    }
  }

  private static Finding askAfter(MysqlServer server, String setting, Check<ReadingSession> check)
      throws SQLException {
    try (ReadingSession session = new ReadingSession(server.connect("shop"), millis -> setting)) {
      return check.ask(session);
    }
  }

  @ParameterizedTest(autoCloseArguments = false)
  @MethodSource("servers")
  void tablesThatPrivilegesHideAreNotChecked(MysqlServer server) {
    server.execute("", "create user narrow", "grant select on shop.orders to narrow");
    try (Inspection inspection = MysqlInspection.open(server.url("shop"), "narrow", null)) {
      assertThat(List.of(MysqlChecks.ENGINES, MysqlChecks.NO_KEY, MysqlChecks.IDS))
          .allMatch(check -> finding(inspection, check).outcome() == Outcome.UNKNOWN);
      assertThat(inspection.schema().unknown()).contains(MysqlCatalogue.HIDDEN_TABLES);
    }
  }

  /** The channel points at the server itself and has no user, so it fails once started. */
  @ParameterizedTest(autoCloseArguments = false)
  @MethodSource("servers")
  void aNamedReplicationChannelIsChecked(MysqlServer server) {
    boolean mariadb = server == servers.getFirst();
    String channel =
        mariadb
            ? "change master 'eu' to master_host = '127.0.0.1', master_port = %d"
            : "change replication source to source_host = '127.0.0.1', source_port = %d"
                + " for channel 'eu'";
    server.execute("", channel.formatted(server.port()));
    try {
      assertFound(server, MysqlChecks.REPLICA, "channel eu: stopped");
      assertThat(ask(server, MysqlChecks.REPLICA).urgency()).isEqualTo(Urgency.RISK);

      follow(server, ask(server, MysqlChecks.REPLICA).mend());
      server.await(() -> ask(server, MysqlChecks.REPLICA).urgency().equals(Urgency.NOW));
      assertFound(server, MysqlChecks.REPLICA, "channel eu: the I/O thread failed with error");
    } finally {
      server.execute(
          "",
          mariadb ? "stop slave 'eu'" : "stop replica",
          mariadb ? "reset slave 'eu' all" : "reset replica all");
    }
  }

  @ParameterizedTest(autoCloseArguments = false)
  @MethodSource("servers")
  void commitsAreTimedAndLeaveNothing(MysqlServer server) throws IOException {
    boolean mariadb = server == servers.getFirst();
    server.execute("", "set global innodb_flush_log_at_trx_commit = 2, global sync_binlog = 1");
    if (mariadb) {
      server.execute("", "set global rpl_semi_sync_master_enabled = on");
    }
    try (MysqlInspection inspection = MysqlInspection.open(server.url("shop"), "synod", null)) {
      assertThat(inspection.plan("a").obstacles())
          .hasSize(mariadb ? 2 : 1)
          .anyMatch(line -> line.startsWith("Commits are not flushed to disk"));
      server.execute("", "set global innodb_flush_log_at_trx_commit = 1");
      if (mariadb) {
        server.execute("", "set global rpl_semi_sync_master_enabled = off");
      }
      CommitTimes denied = CommitRun.of(inspection, inspection.plan("a"), 20, new StillClock());
      assertThat(denied.stopped()).startsWith("Access denied");
      assertThat(denied.notDropped()).isNull();
      server.execute("", GuideCode.after("#### On MariaDB and MySQL", GUIDE));
      SyncTimer before = inspection.syncTimer();

      CommitTimes times = CommitRun.of(inspection, inspection.plan("a"), 40, new StillClock());

      assertThat(times.stopped()).isNull();
      assertThat(times.times().get(Wait.DISK).count()).isEqualTo(30);
      assertThat(times.fsyncs()).isEqualTo(2);
      assertThat(DiskTime.between(before, inspection.syncTimer()))
          .isInstanceOf(mariadb ? DiskTime.Unknown.class : DiskTime.Mean.class);
      // The clock stands still, so reads that all succeed take no time.
      assertThat(CommitRun.of(inspection, inspection.plan("a"), 4, 200, new StillClock()).read())
          .asString()
          .contains("smaller than the network jitter");
      server.execute("", "revoke select on `synod\\_measure\\_%`.* from synod");
      CommitTimes unread =
          CommitRun.of(inspection, inspection.plan("a"), 4, 1_000, new StillClock());
      assertThat(unread.read()).asString().contains("SELECT command denied");
      assertThat(unread.stopped()).isNull();
      assertThat(inspection.plan("b").obstacles()).isEmpty();
      server.execute("", "create database synod_measure_a");
      assertThat(inspection.plan("b").obstacles()).singleElement().asString().contains("measure_a");
      server.execute("", "drop database synod_measure_a");
    }
  }

  /** The client asks for the binary log without registering, as Debezium and mysqlbinlog do. */
  @ParameterizedTest(autoCloseArguments = false)
  @MethodSource("servers")
  void aReaderOfTheBinaryLogIsNoReplica(MysqlServer server) throws Exception {
    try (Connection connection = server.connect("");
        Statement statement = connection.createStatement();
        Inspection inspection = open(server)) {
      statement.execute(
          "set @master_binlog_checksum = 'CRC32', @source_binlog_checksum = 'CRC32',"
              + " @mariadb_slave_capability = 4");
      var client = connection.unwrap(org.mariadb.jdbc.Connection.class).getClient();
      var field = client.getClass().getDeclaredField("socket");
      field.setAccessible(true);
      try (Socket socket = (Socket) field.get(client)) {
        // This is COM_BINLOG_DUMP from position 4, with server id 99.
        socket.getOutputStream().write(HexFormat.of().parseHex("0b0000001204000000000063000000"));
        assertThat(socket.getInputStream().readNBytes(5)[4]).as("an event, not an error").isZero();

        assertThat(inspection.replicas().count()).isZero();
        assertFound(server, MysqlChecks.NO_REPLICA, "0 replicas");
      }
    }
  }

  private static void assertAnAsynchronousReplicaIsNotCalledMissing(MysqlServer server) {
    server.execute("", "set global rpl_semi_sync_master_enabled = on");
    assertFound(server, MysqlChecks.HANGING, "and 1 asynchronous replica");
    assertThat(ask(server, MysqlChecks.HANGING).mend()).contains("rpl_semi_sync_slave_enabled");
    assertRemedyClears(server, MysqlChecks.HANGING);
  }

  /** A replica is added, becomes semi-synchronous, and stops. */
  @Test
  void replicasThatStop() {
    MysqlServer server = servers.getFirst();
    try (MysqlServer replica = MysqlServer.mariadb("--server-id=2", "--performance-schema=ON")) {
      replica.execute("", "create database shop");
      replica.execute(
          "",
          "change master to master_host = '127.0.0.1', master_port = %d, master_user = 'root'"
              .formatted(server.port()));
      server.execute("", "set global rpl_semi_sync_master_enabled = on");
      server.execute("", "set global rpl_semi_sync_master_timeout = 86400000");
      assertFound(server, MysqlChecks.HANGING, "1 replica required, 0 connected");
      assertRemedyClears(server, MysqlChecks.HANGING);
      replica.execute("", "set global gtid_slave_pos = ''");
      replica.execute("", "start slave io_thread");
      server.await(() -> ask(server, MysqlChecks.NO_REPLICA).outcome() == Outcome.NONE);
      assertFound(server, MysqlChecks.NO_SYNCHRONOUS, "is off");
      assertAnAsynchronousReplicaIsNotCalledMissing(server);
      String[] parts = ask(server, MysqlChecks.NO_SYNCHRONOUS).mend().split("on the primary", 2);
      follow(replica, parts[0]);
      follow(server, parts[1]);
      server.await(() -> ask(server, MysqlChecks.NO_SYNCHRONOUS).outcome() == Outcome.NONE);
      try (Inspection inspection = open(server)) {
        assertThat(inspection.redundancy()).isEqualTo(new Redundancy(2, 2, null));
      }
      server.execute("", "set global rpl_semi_sync_master_timeout = 100");
      assertFound(server, MysqlChecks.NO_SYNCHRONOUS, "falls back to asynchronous after 100 ms");
      assertRemedyClears(server, MysqlChecks.NO_SYNCHRONOUS);
      server.execute("", "set global rpl_semi_sync_master_timeout = 100");

      try (Inspection inspection = MysqlInspection.open(replica.url("shop"), "root", null)) {
        List<Finding> findings = inspection.findings();
        assertThat(findings)
            .filteredOn(finding -> finding.outcome() == Outcome.FOUND)
            .extracting(Finding::cause)
            .contains(MysqlChecks.REPLICA.cause(), MysqlChecks.WRITABLE.cause());
        follow(replica, finding(inspection, MysqlChecks.WRITABLE).mend());
        replica.execute("", "stop slave", "set global replicate_wild_ignore_table = 'sh_p.%'");
        assertThat(finding(inspection, MysqlChecks.FILTERED).outcome()).isEqualTo(Outcome.FOUND);
        assertThat(inspection.findings())
            .filteredOn(finding -> finding.detail() instanceof Finding.Detail.KnownToPrimary)
            .extracting(Finding::cause)
            .containsExactly(MysqlChecks.NO_REPLICA.cause(), MysqlChecks.NO_SYNCHRONOUS.cause());
        assertThat(inspection.replicas().count()).isNull();
      }
      replica.execute("", "stop slave io_thread");
      server.execute("shop", "insert into customers (email) values ('bob')");
      assertFound(server, MysqlChecks.FELL_BACK, ", now off");
    }
  }

  @ParameterizedTest(autoCloseArguments = false)
  @MethodSource("servers")
  void serversThatRefuseSayWhy(MysqlServer server) {
    server.execute("", "create user locked identified by 'right'");
    if (server != servers.getFirst()) {
      assertThatThrownBy(() ->
              MysqlInspection.open(
                  server.url("shop").replace("=true", "=false"), "locked", "right"))
          .hasMessageContaining("Add sslMode=verify-full");
    }
    assertThatThrownBy(() -> MysqlInspection.open(server.url("shop"), "locked", null))
        .isInstanceOfSatisfying(
            InspectionException.class, failure -> assertThat(failure.isPasswordMissing()).isTrue());
    assertThatThrownBy(() -> MysqlInspection.open(server.url("shop"), "locked", "wrong"))
        .hasMessageStartingWith("Access denied for user");
    assertThatThrownBy(() -> MysqlInspection.open(server.url(""), "synod", null))
        .hasMessageStartingWith("the URL must include a database name");
  }
}
