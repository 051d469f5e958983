package dev.synod.inspection.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.fixtures.Ports;
import dev.synod.fixtures.Program;
import dev.synod.inspection.server.Finding;
import dev.synod.inspection.server.Finding.Outcome;
import dev.synod.inspection.server.Inspection;
import dev.synod.inspection.server.InspectionException;
import dev.synod.inspection.server.Schema;
import dev.synod.inspection.server.Schema.Table;
import dev.synod.inspection.server.Snapshot;
import dev.synod.inspection.server.Urgency;
import dev.synod.inspection.sql.Check;
import dev.synod.inspection.workload.Rates;
import dev.synod.inspection.workload.Sampled;
import dev.synod.testing.Essential;
import dev.synod.testing.RequiresTool;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@RequiresTool("redis-server")
@Essential
class RedisInspectionTest {

  private static final long POLL_NANOS = 10_000_000;
  private static final int POLLS = 3_000;

  @TempDir private Path folder;

  private final List<Program> servers = new ArrayList<>();
  private String url = "";
  private RedisConnection client;

  @BeforeEach
  void start() throws Exception {
    url = server("");
    client = new RedisConnection(URI.create(url));
  }

  @AfterEach
  void stop() {
    client.close();
    servers.forEach(Program::close);
  }

  private String server(String replica) throws Exception {
    int port = Ports.free();
    List<String> command =
        new ArrayList<>(
            List.of("redis-server", "--port", "" + port, "--bind", "127.0.0.1", "--save", ""));
    command.addAll(List.of("--dir", folder.toString(), "--dbfilename", port + ".rdb"));
    if (!replica.isEmpty()) {
      command.addAll(List.of("--replicaof", "127.0.0.1 " + URI.create(replica).getPort()));
    }
    servers.add(Program.start(folder, command));
    servers.getLast().awaitPort(port);
    return "redis://127.0.0.1:" + port;
  }

  private Finding ask(Check<?> check) {
    try (Inspection inspection = RedisInspection.open(url, "default", null)) {
      return inspection.findings().stream()
          .filter(finding -> finding.cause().equals(check.cause()))
          .findFirst()
          .orElseThrow();
    }
  }

  private static void waitWhile(Callable<Boolean> condition) throws Exception {
    for (int poll = 0; poll < POLLS && condition.call(); poll++) {
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  private void set(String setting, String value) throws Exception {
    client.ask("CONFIG", "SET", setting, value);
  }

  @Test
  void aSlowCommandIsAnOperationOfItsOwn() throws Exception {
    client.ask("SETBIT", "visitors", "400000000", "1");
    try (Inspection inspection = RedisInspection.open(url, "default", null)) {
      Sampled sampled =
          Sampled.during(
              inspection,
              () -> {
                for (int number = 0; number < 200; number++) {
                  client.ask("EXISTS", "visitors");
                }
                client.ask("INCR", "visits");
                return client.ask("BITCOUNT", "visitors");
              });

      assertThat(sampled.operation("other-keys", "read").durationMs()).isLessThan(1);
      assertThat(sampled.operation("other-keys", "update").durationMs()).isPositive();
      assertThat(sampled.slowest("other-keys").durationMs()).isGreaterThan(1);
    }
  }

  @Test
  void beginningsOfKeysStandForTables() throws Exception {
    for (int number = 0; number < 30; number++) {
      client.ask("SET", "cart:" + number, "hats");
      client.ask("SET", "ann@example.com" + number, "secret");
    }
    try (Inspection inspection = RedisInspection.open(url, "default", null)) {
      Schema schema = inspection.schema();
      Snapshot first = inspection.counters();
      for (int number = 0; number < 20; number++) {
        client.ask("GET", "cart:1");
        client.ask("INCR", "visits");
        client.ask("GET", "cart:2");
      }
      Snapshot second = inspection.counters();
      double seconds = second.seconds() - first.seconds();

      assertThat(schema.tables()).extracting(Table::name).containsExactly("cart", "other-keys");
      assertThat(schema.tables()).extracting(Table::rows).containsExactly(30L, 30L);
      assertThat(Rates.between(schema, first, second))
          .containsEntry(Snapshot.SERVER, new Rates(40 / seconds, 0, 20 / seconds, 0));
    }
  }

  @Test
  void restartsThatLoseData() throws Exception {
    assertThat(ask(RedisChecks.RESTART).outcome()).isEqualTo(Outcome.FOUND);
    assertThat(List.of(ask(RedisChecks.RESTART), ask(RedisChecks.LAST_SECOND)))
        .allSatisfy(finding -> {
          assertThat(finding.cause()).doesNotContain("second");
          assertThat(finding.measured()).startsWith("persistence is off");
          assertThat(finding.mend()).startsWith("run CONFIG SET appendonly yes");
        });
    set("save", "3600 1");
    assertThat(ask(RedisChecks.LAST_SECOND).measured()).startsWith("snapshots only (save 3600 1)");
    client.ask("ACL", "SETUSER", "default", "-config");
    assertThat(ask(RedisChecks.RESTART).measured()).contains("schedule was not checked");
    client.ask("ACL", "SETUSER", "default", "+config");

    set("appendonly", "yes");
    assertThat(ask(RedisChecks.RESTART).outcome()).isEqualTo(Outcome.NONE);
    assertThat(ask(RedisChecks.LAST_SECOND).measured()).startsWith("appendfsync everysec");
    assertThat(ask(RedisChecks.LAST_SECOND).outcome()).isEqualTo(Outcome.FOUND);
    assertThat(ask(RedisChecks.LAST_SECOND).detail()).isEqualTo(new Finding.Detail.Loss(1));
    set("appendfsync", "always");
    assertThat(ask(RedisChecks.LAST_SECOND).outcome()).isEqualTo(Outcome.NONE);
    set("no-appendfsync-on-rewrite", "yes");
    assertThat(ask(RedisChecks.LAST_SECOND).detail()).isEqualTo(new Finding.Detail.Loss(30));
    assertThat(ask(RedisChecks.LAST_SECOND).outcome()).isEqualTo(Outcome.FOUND);
  }

  @Test
  void failingSnapshotsAreUrgentEvenIfWritesContinue() throws Exception {
    set("stop-writes-on-bgsave-error", "no");
    assertThat(ask(RedisChecks.RESTART).urgency()).isEqualTo(Urgency.RISK);

    // Redis cannot rename its temporary file to a directory, even as root.
    Files.createDirectory(folder.resolve(URI.create(url).getPort() + ".rdb"));
    client.ask("BGSAVE");
    waitWhile(() -> !client.ask("INFO", "persistence").toString().contains("bgsave_status:err"));

    assertThat(ask(RedisChecks.RESTART).urgency()).isEqualTo(Urgency.NOW);
    assertThat(ask(RedisChecks.RESTART).measured()).startsWith("snapshots are failing");
  }

  @Test
  void dataThatAreEvicted() throws Exception {
    set("maxmemory", "100mb");
    client.ask("SET", "balance", "5");
    assertThat(ask(RedisChecks.EVICTION).outcome()).isEqualTo(Outcome.NONE);
    set("maxmemory-policy", "allkeys-lru");
    assertThat(ask(RedisChecks.EVICTION).measured()).isEqualTo("allkeys-lru, 1 key without a TTL");
    assertThat(ask(RedisChecks.EVICTION).outcome()).isEqualTo(Outcome.FOUND);

    assertThat(ask(RedisChecks.FULL).outcome()).isEqualTo(Outcome.NONE);
    set("maxmemory-policy", "noeviction");
    set("maxmemory", "1mb");
    assertThat(ask(RedisChecks.FULL).outcome()).isEqualTo(Outcome.FOUND);
  }

  @Test
  void failoversThatLoseData() throws Exception {
    assertThat(ask(RedisChecks.NO_REPLICA).outcome()).isEqualTo(Outcome.FOUND);
    server(url);
    waitWhile(() -> ask(RedisChecks.NO_REPLICA).outcome() != Outcome.NONE);
    assertThat(ask(RedisChecks.NO_REPLICA).measured()).isEqualTo("1 replica");
    assertThat(ask(RedisChecks.UNBOUNDED).outcome()).isEqualTo(Outcome.FOUND);
    set("min-replicas-to-write", "1");
    assertThat(ask(RedisChecks.UNBOUNDED).outcome()).isEqualTo(Outcome.NONE);
    assertThat(ask(RedisChecks.FAILOVER).outcome()).isEqualTo(Outcome.FOUND);
    set("min-replicas-max-lag", "3600");
    assertThat(ask(RedisChecks.FAILOVER).detail()).isEqualTo(new Finding.Detail.Loss(3600));
    set("min-replicas-max-lag", "0");
    assertThat(ask(RedisChecks.UNBOUNDED).outcome()).isEqualTo(Outcome.FOUND);
  }

  @Test
  void aReplicaThatCannotReachItsPrimaryIsFailing() throws Exception {
    assertThat(ask(RedisChecks.DISCONNECTED).outcome()).isEqualTo(Outcome.NONE);
    String primary = url;
    set("requirepass", "right");
    url = server(primary);

    assertThat(ask(RedisChecks.DISCONNECTED))
        .returns(Outcome.FOUND, Finding::outcome)
        .returns(Urgency.NOW, Finding::urgency)
        .returns(new Finding.Detail.Stopped(), Finding::detail);
    try (Inspection source = RedisInspection.open(primary, "default", "right");
        Inspection replica = RedisInspection.open(url, "default", null)) {
      assertThat(replica.lineage().sources()).isEqualTo(source.lineage().names());
      assertThat(replica.lineage().standby()).isTrue();
      assertThat(source.lineage().standby()).isFalse();
    }
  }

  @Test
  void aRefusedReplicaIsFailingAtEveryStageOfItsRetries() throws Exception {
    set("requirepass", "right");
    url = server(url);

    for (int sample = 0; sample < 100; sample++) {
      assertThat(ask(RedisChecks.DISCONNECTED))
          .returns(Urgency.NOW, Finding::urgency)
          .returns("master_link_status down", Finding::measured);
    }
  }

  @Test
  void aReplicaThatReceivesASnapshotIsOnlyAtRisk() throws Exception {
    set("repl-diskless-sync", "yes");
    set("repl-diskless-sync-delay", "0");
    set("rdbcompression", "no");
    // Each key fills the send buffer and takes half a second, so the transfer outlasts the test.
    set("rdb-key-save-delay", "500000");
    for (int key = 0; key < 200; key++) {
      client.ask("SETRANGE", "large:" + key, "20000", "x");
    }
    url = server(url);
    waitWhile(() -> ask(RedisChecks.DISCONNECTED).urgency().equals(Urgency.NOW));

    assertThat(ask(RedisChecks.DISCONNECTED))
        .returns(Urgency.RISK, Finding::urgency)
        .returns("master_link_status down, full synchronization in progress", Finding::measured);
  }

  @Test
  void aReaderOfTheReplicationStreamIsNoReplica() throws Exception {
    String port = "" + URI.create(url).getPort();
    try (Program reader = Program.start(folder, List.of("redis-cli", "-p", port, "--replica"))) {
      reader.await(() -> client.ask("INFO", "replication").toString().contains("state=online"));

      assertThat(ask(RedisChecks.NO_REPLICA).outcome()).isEqualTo(Outcome.FOUND);
    }
  }

  @Test
  void serversThatRefuseSayWhy() throws Exception {
    set("requirepass", "right");
    assertThatThrownBy(() -> RedisInspection.open(url, "default", null))
        .isInstanceOfSatisfying(
            InspectionException.class, failure -> assertThat(failure.isPasswordMissing()).isTrue());
    assertThatThrownBy(() -> RedisInspection.open(url, "default", "wrong"))
        .hasMessageStartingWith("WRONGPASS");
    RedisInspection.open(url, "default", "right").close();
  }

  @Test
  void writesThatLackAReplicaFailNow() throws Exception {
    assertThat(ask(RedisChecks.REJECTING).outcome()).isEqualTo(Outcome.NONE);
    set("min-replicas-to-write", "1");

    assertThatThrownBy(() -> client.ask("SET", "a", "b")).hasMessageStartingWith("NOREPLICAS");
    assertThat(ask(RedisChecks.REJECTING))
        .returns(Outcome.FOUND, Finding::outcome)
        .returns(Urgency.NOW, Finding::urgency);
  }
}
