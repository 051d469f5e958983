package dev.synod.stores.mariadb;

import com.zaxxer.hikari.HikariDataSource;
import dev.synod.fixtures.MysqlServer;
import dev.synod.fixtures.UsesSharedServer;
import dev.synod.patterns.conformance.SameTransactionContract;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.testing.Essential;
import dev.synod.testing.RequiresTool;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

@RequiresTool({"mariadbd", "mariadb-install-db", "my_print_defaults"})
@ParameterizedClass(autoCloseArguments = false)
@MethodSource("dev.synod.fixtures.MysqlServer#ofEachDistribution")
@UsesSharedServer
@Essential
class MariadbIdempotencyTest implements SameTransactionContract {

  private final MysqlServer server;

  private HikariDataSource connections;
  private MariadbStore store;

  MariadbIdempotencyTest(MysqlServer server) {
    this.server = server;
  }

  @BeforeEach
  void open() {
    connections = StoreDatabase.pool(server, "idempotency", 12);
    StoreDatabase.empty(server, "idempotency");
    server.administer(
        "create table if not exists idempotency.effect (request varchar(64) not null)"
            + " engine = InnoDB",
        "delete from idempotency.effect");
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
  public Connection connection() throws SQLException {
    Connection connection = connections.getConnection();
    connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
    connection.setAutoCommit(false);
    return connection;
  }
}
