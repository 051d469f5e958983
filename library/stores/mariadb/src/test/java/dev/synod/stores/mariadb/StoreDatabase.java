package dev.synod.stores.mariadb;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.synod.fixtures.MysqlServer;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.mariadb.jdbc.MariaDbDataSource;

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
    HikariConfig config = new HikariConfig();
    try {
      MariadbStore.createSchema(server.source(database));
      config.setDataSource(
          sourceWithOwnTimeout(
              "jdbc:mariadb://127.0.0.1:%d/%s?user=root&connectTimeout=%d&%s"
                  .formatted(port, database, MOST_MILLIS_FOR_A_CONNECTION, options)));
    } catch (SQLException failure) {
      throw new AssertionError(failure);
    }
    config.setMaximumPoolSize(size);
    config.setMinimumIdle(1);
    config.setConnectionTimeout(MOST_MILLIS_FOR_A_CONNECTION);
    config.setValidationTimeout(MOST_MILLIS_FOR_A_CONNECTION / 2);
    return new HikariDataSource(config);
  }

  /**
   * Returns a source whose URL alone decides the login timeout. Given only a URL, HikariCP lowers
   * the login timeout of the whole JVM, which the logins of other tests exceed on a busy machine.
   */
  private static DataSource sourceWithOwnTimeout(String url) throws SQLException {
    return new MariaDbDataSource(url) {
      @Override
      public void setLoginTimeout(int seconds) {}
    };
  }

  /** Deletes all entries. */
  static void empty(MysqlServer server, String database) {
    server.execute(database, "delete from synod_entry", "update synod_floor set revision = 0");
  }
}
