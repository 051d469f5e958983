package dev.synod.stores.postgres;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.synod.fixtures.PostgresServer;

/** One server for all tests of this module that do not kill it. */
final class SharedEngine {

  private static final PostgresServer ENGINE =
      StoreDatabase.withSchema(PostgresServer.shared("max_connections=200"));
  private static final HikariDataSource POOL = pool(ENGINE.dataSource());

  private SharedEngine() {}

  static PostgresServer engine() {
    return ENGINE;
  }

  static HikariDataSource pool() {
    return POOL;
  }

  static HikariDataSource pool(javax.sql.DataSource connections) {
    return pool(connections, 24);
  }

  static HikariDataSource pool(javax.sql.DataSource connections, int size) {
    HikariConfig config = new HikariConfig();
    config.setDataSource(connections);
    config.setMaximumPoolSize(size);
    config.setMinimumIdle(1);
    config.setConnectionTimeout(1_500);
    config.setValidationTimeout(1_000);
    config.setInitializationFailTimeout(-1);
    return new HikariDataSource(config);
  }
}
