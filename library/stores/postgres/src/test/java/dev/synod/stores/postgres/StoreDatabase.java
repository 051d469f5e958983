package dev.synod.stores.postgres;

import dev.synod.fixtures.PostgresServer;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;

/** The store's schema in the database {@code postgres} of a server. */
final class StoreDatabase {

  private StoreDatabase() {}

  /** Starts a server for one test, which closes it. */
  static PostgresServer start(String... settings) {
    return withSchema(PostgresServer.start(settings));
  }

  static PostgresServer withSchema(PostgresServer server) {
    PostgresSchema.create(server.dataSource());
    return server;
  }

  /** Deletes all entries. */
  static void clear(PostgresServer server) {
    server.execute("postgres", "truncate synod_entry; update synod_floor set revision = 0");
  }

  static void execute(DataSource connections, String sql) {
    try (Connection connection = connections.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    } catch (SQLException failure) {
      throw new IllegalStateException(sql, failure);
    }
  }
}
