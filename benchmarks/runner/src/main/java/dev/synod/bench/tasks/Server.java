package dev.synod.bench.tasks;

import dev.synod.fixtures.PostgresServer;
import java.sql.Connection;
import java.sql.SQLException;

/** The PostgreSQL server of a run, on which each measurement gets a new database. */
final class Server implements AutoCloseable {
  private final PostgresServer engine =
      PostgresServer.start("shared_buffers=1GB", "max_wal_size=4GB", "max_connections=200");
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
