package dev.synod.stores.mariadb;

import static dev.synod.patterns.conformance.StoreUnderTest.claim;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.zaxxer.hikari.HikariDataSource;
import dev.synod.fixtures.MysqlServer;
import dev.synod.patterns.conformance.StoreUnderTest;
import dev.synod.patterns.store.Capabilities.Replication;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.Result;
import dev.synod.patterns.store.StoreException;
import dev.synod.testing.Integration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** MySQL with a semi-synchronous replica, whose settings and statements have other names. */
@Integration
class MysqlReplicaTest implements StoreUnderTest {

  private static final String[] GTIDS = {"--gtid-mode=on", "--enforce-gtid-consistency=on"};

  private MysqlServer source;
  private MysqlServer replica;
  private HikariDataSource connections;
  private MariadbStore store;

  @BeforeEach
  void start() {
    Optional<MysqlServer> started =
        MysqlServer.mysql(
            "--server-id=1", GTIDS[0], GTIDS[1], "--plugin-load-add=semisync_source.so");
    assumeTrue(started.isPresent(), "MySQL is not installed");
    source = started.get();
    replica =
        MysqlServer.mysql(
                "--server-id=2", GTIDS[0], GTIDS[1], "--plugin-load-add=semisync_replica.so")
            .orElseThrow();
    connections = StoreDatabase.pool(source, source.port(), "synod", 1, "socketTimeout=1000");
    replica.administer(
        "set global rpl_semi_sync_replica_enabled = on",
        "change replication source to source_host = '127.0.0.1', source_port = "
            + source.port()
            + ", source_user = 'root', source_auto_position = 1",
        "start replica");
    waitForReplica();
    await(
        "the replica is waited for", () -> replicationOf(connections) == Replication.LINEARIZABLE);
    store = MariadbStore.over(connections);
  }

  private static Replication replicationOf(HikariDataSource connections) {
    return MariadbStore.over(connections).capabilities().replication();
  }

  private void waitForReplica() {
    source.administer(
        "set global rpl_semi_sync_source_timeout = 4294967295",
        "set global rpl_semi_sync_source_enabled = on");
  }

  @AfterEach
  void end() {
    if (source != null) {
      connections.close();
      source.close();
      replica.close();
    }
  }

  @Override
  public CoordinationStore store() {
    return store;
  }

  @Override
  public void tick() {}

  @Test
  void whatIsSeenAfterACrashIsUnknownUntilAReplicaHasIt() {
    applied(claim("before", 1));
    replica.administer("stop replica");
    assertThat(store.apply(claim("key", 1))).isInstanceOf(Result.Unknown.class);

    source.killAndRestart();
    waitForReplica();
    assertThat(source.show("select count(*) as n from synod.synod_entry", "n")).isEqualTo("2");
    assertThat(store.apply(claim("key", 2))).isInstanceOf(Result.Unknown.class);
    assertThatExceptionOfType(StoreException.class).isThrownBy(() -> store.read("key"));

    replica.administer("start replica");
    await("a replica has it", () -> store.apply(claim("key", 1)) instanceof Result.Applied);
    assertThat(store.read("key")).isPresent();
  }
}
