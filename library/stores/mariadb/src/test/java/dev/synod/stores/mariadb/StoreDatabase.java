package dev.synod.stores.mariadb;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.synod.fixtures.MysqlServer;
import java.sql.SQLException;

/** The store's schema in a database of a server. */
final class StoreDatabase {

  private static final long MOST_MILLIS_FOR_A_CONNECTION = 2_000;

  private StoreDatabase() {}

  /** Creates the database and the schema if they are missing, and returns a pool. */
  static HikariDataSource pool(MysqlServer server, String database, int size) {
    return pool(server, server.port(), database, size, "");
  }

  /** Does the same, with connections through another port and with options of the driver. */
  static HikariDataSource pool(
      MysqlServer server, int port, String database, int size, String options) {
    server.administer("create database if not exists " + database);
    try {
      MariadbStore.createSchema(server.source(database));
    } catch (SQLException failure) {
      throw new AssertionError(failure);
    }
    HikariConfig config = new HikariConfig();
    config.setJdbcUrl(
        "jdbc:mariadb://127.0.0.1:" + port + "/" + database + "?user=root&" + options);
    config.setMaximumPoolSize(size);
    config.setMinimumIdle(1);
    config.setConnectionTimeout(MOST_MILLIS_FOR_A_CONNECTION);
    config.setValidationTimeout(MOST_MILLIS_FOR_A_CONNECTION / 2);
    return new HikariDataSource(config);
  }

  /** Deletes all entries. */
  static void empty(MysqlServer server, String database) {
    server.execute(database, "delete from synod_entry", "update synod_floor set revision = 0");
  }
}
