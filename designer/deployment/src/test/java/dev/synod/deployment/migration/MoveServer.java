package dev.synod.deployment.migration;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.synod.fixtures.PostgresPrograms;
import dev.synod.fixtures.PostgresServer;
import dev.synod.fixtures.PostgresServer.Address;
import dev.synod.fixtures.Program;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * The old or the new server of a move, on the loopback interface. It is Debian's PostgreSQL, unless
 * the system property {@code synod.postgres.old} or {@code .new} names a directory of programs.
 */
record MoveServer(PostgresPrograms version, PostgresServer server) implements AutoCloseable {

  private static final String[] SETTINGS = {
    "wal_level=logical",
    "fsync=off",
    "wal_retrieve_retry_interval=100ms",
    "wal_writer_delay=10ms",
    "shared_buffers=16MB",
    "autovacuum=off"
  };

  /** Starts an empty server, whose name is old or new. */
  static MoveServer start(String name) {
    PostgresPrograms version = PostgresPrograms.installed("synod.postgres." + name);
    return new MoveServer(
        version, PostgresServer.start(version, data -> {}, Address.free(), SETTINGS));
  }

  /** Starts a standby of this server. */
  MoveServer standby() {
    return new MoveServer(version, server.standby("standby"));
  }

  /** Starts a server on an existing data directory. */
  static MoveServer of(Path data) {
    PostgresPrograms version = PostgresPrograms.installed("synod.postgres.old");
    return new MoveServer(version, PostgresServer.startOn(version, data, Address.free(), SETTINGS));
  }

  Path programs() {
    return version.directory();
  }

  int port() {
    return server.port();
  }

  Program program() {
    return server.program();
  }

  /** Runs statements in one session, and returns the first value of the last result. */
  String run(String database, String user, String... statements) throws SQLException {
    try (Connection connection = connect(database, user);
        Statement statement = connection.createStatement()) {
      String value = "";
      for (String each : statements) {
        if (statement.execute(each)) {
          try (ResultSet rows = statement.getResultSet()) {
            value = rows.next() ? String.valueOf(rows.getString(1)) : "";
          }
        }
      }
      return value;
    }
  }

  Connection connect(String database, String user) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:postgresql://127.0.0.1:%d/%s".formatted(port(), database), user, "");
  }

  @Override
  public void close() {
    server.close();
  }

  /** The exit status of shell commands, and what they print. */
  record Output(int status, String text) {

    static Output of(Path directory, String commands) {
      try {
        Process process =
            new ProcessBuilder("bash", "-ec", commands)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String text = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new Output(process.onExit().join().exitValue(), text.strip());
      } catch (IOException failure) {
        throw new UncheckedIOException(failure);
      }
    }
  }
}
