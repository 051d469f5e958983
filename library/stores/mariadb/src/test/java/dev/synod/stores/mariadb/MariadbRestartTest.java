package dev.synod.stores.mariadb;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.synod.fixtures.MysqlServer;
import dev.synod.patterns.conformance.RestartContract;
import dev.synod.patterns.store.Capabilities.Durability;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.testing.Essential;
import dev.synod.testing.RequiresTool;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server with the settings as they come. */
@RequiresTool({"mariadbd", "mariadb-install-db", "my_print_defaults"})
@Essential
class MariadbRestartTest implements RestartContract {

  private static MysqlServer server;

  @TempDir private Path scratch;
  private HikariDataSource connections;
  private MariadbStore store;

  @BeforeAll
  static void start() {
    server = MysqlServer.mariadb();
  }

  @AfterAll
  static void end() {
    server.close();
  }

  @BeforeEach
  void open() {
    connections = StoreDatabase.pool(server, "restart", 8);
    StoreDatabase.empty(server, "restart");
    store = MariadbStore.over(connections);
  }

  @AfterEach
  void close() {
    store.close();
    connections.close();
  }

  @Override
  public CoordinationStore store() {
    return store;
  }

  @Override
  public void tick() {}

  @Override
  public void killAndRestart() {
    server.killAndRestart();
  }

  /** Adds the server's log to a failure, because it shows how far crash recovery got. */
  @Override
  public void verifyAfterCrash(Verification verification) throws Exception {
    try {
      new CrashDiagnosis(server.data(), scratch, System.out::println)
          .verify(
              server::kill,
              () -> {
                server.restart();
                assertThat(server.show("check table restart.synod_entry", "Msg_text"))
                    .isEqualTo("OK");
                verification.run();
              });
    } catch (AssertionError failure) {
      throw new AssertionError(failure.getMessage() + "\n" + server.log(), failure);
    }
  }

  @Test
  void theSettingsAsTheyComeForceEachCommit() {
    assertThat(store.capabilities().durability()).isEqualTo(Durability.POWER_LOSS);
  }
}
