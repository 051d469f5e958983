package dev.synod.bench.tasks;

import dev.synod.stores.postgres.PostgresEngine;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;

/** The PostgreSQL server of a run, on which each measurement gets a new database. */
final class Server implements AutoCloseable {
  private final PostgresEngine engine =
      PostgresEngine.start(Map.of("shared_buffers", "1GB", "max_wal_size", "4GB"));
  private int databases;

  String describe() throws SQLException {
    try (Connection connection = engine.dataSource().getConnection()) {
      return "PostgreSQL %s with fsync and synchronous commit; %d CPUs for server and clients"
          .formatted(
              connection.getMetaData().getDatabaseProductVersion(),
              Runtime.getRuntime().availableProcessors());
    }
  }

  Database newDatabase() throws SQLException {
    return new Database(engine.port(), "bench" + ++databases);
  }

  @Override
  public void close() {
    engine.close();
  }
}
