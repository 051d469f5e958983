package dev.synod.stores.mariadb;

import com.zaxxer.hikari.HikariDataSource;
import dev.synod.fixtures.MysqlServer;
import dev.synod.fixtures.UsesSharedServer;
import dev.synod.patterns.conformance.CoordinationStoreContract;
import dev.synod.patterns.reference.Engine;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.testing.Cases;
import dev.synod.testing.Essential;
import dev.synod.testing.RequiresTool;
import dev.synod.testing.Scaled;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

@RequiresTool({"mariadbd", "mariadb-install-db", "my_print_defaults"})
@ParameterizedClass(autoCloseArguments = false)
@MethodSource("dev.synod.fixtures.MysqlServer#ofEachDistribution")
@Scaled
@UsesSharedServer
@Essential
class MariadbStoreTest implements CoordinationStoreContract {

  private final MysqlServer server;

  private HikariDataSource connections;
  private MariadbStore store;

  MariadbStoreTest(MysqlServer server) {
    this.server = server;
  }

  @BeforeEach
  void open() {
    connections = StoreDatabase.pool(server, "conformance", 20);
    StoreDatabase.empty(server, "conformance");
    store = MariadbStore.over(connections);
  }

  @AfterEach
  void close() {
    store.close();
    connections.close();
  }

  @Override
  public Engine engine() {
    return Engine.MARIADB;
  }

  @Override
  public CoordinationStore store() {
    return store;
  }

  /** The server's time passes by itself. */
  @Override
  public void tick() {}

  @Override
  public int rounds(int full) {
    return Cases.of(full / 4, full);
  }
}
