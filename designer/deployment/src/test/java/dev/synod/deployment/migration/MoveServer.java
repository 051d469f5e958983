package dev.synod.deployment.migration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.deployment.Program;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The old or the new server of a move, on the loopback interface. It is Debian's PostgreSQL, unless
 * the system property {@code synod.postgres.old} or {@code .new} names a directory of programs.
 */
record MoveServer(Path programs, int port, Program program) implements AutoCloseable {

  /** PostgreSQL refuses to run as root; in a namespace of its own, root is somebody else. */
  private static final String AS_OWNER =
      System.getProperty("user.name").equals("root") ? "unshare -U " : "";

  private static final String SETTINGS =
      "-c wal_level=logical -c fsync=off -c wal_retrieve_retry_interval=100ms"
          + " -c wal_writer_delay=10ms -c shared_buffers=16MB -c autovacuum=off";

  /** Starts an empty server, whose name is old or new. */
  static MoveServer start(Path parent, String name) throws IOException {
    return start(parent, name, "initdb -D data -U postgres -A trust -E UTF8 --locale=C --no-sync");
  }

  /** Starts a standby of this server, with the programs of the old one. */
  MoveServer standby(Path parent) throws IOException {
    return start(
        parent,
        "old",
        "pg_basebackup -D data -R -c fast --no-sync -h 127.0.0.1 -U postgres -p " + port);
  }

  private static MoveServer start(Path parent, String name, String create) throws IOException {
    Path directory = Files.createTempDirectory(parent, name);
    Path programs = programs(name);
    String prefix = AS_OWNER + programs + "/";
    Output created = Output.of(directory, prefix + create);
    assertThat(created.status()).as(created.text()).isZero();
    return serve(directory, "data", programs);
  }

  /** Starts a server on an existing data directory. */
  static MoveServer of(Path data) throws IOException {
    return serve(data.resolveSibling(""), data.toString(), programs("old"));
  }

  private static MoveServer serve(Path directory, String data, Path programs) throws IOException {
    String prefix = AS_OWNER + programs + "/";
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    String serve =
        "exec %spostgres -D %s -k '' -h 127.0.0.1 -p %d %s".formatted(prefix, data, port, SETTINGS);
    MoveServer server =
        new MoveServer(
            programs, port, Program.start(directory, Map.of(), List.of("sh", "-c", serve)));
    server.program.await(
        "it answers", () -> server.run("postgres", "postgres", "select 1") != null);
    return server;
  }

  private static Path programs(String name) throws IOException {
    String given = System.getProperty("synod.postgres." + name);
    if (given != null) {
      return Path.of(given);
    }
    try (Stream<Path> versions = Files.list(Path.of("/usr/lib/postgresql"))) {
      return versions
          .max(Comparator.comparing(path -> Integer.valueOf(path.getFileName().toString())))
          .orElseThrow()
          .resolve("bin");
    }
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
        "jdbc:postgresql://127.0.0.1:%d/%s".formatted(port, database), user, "");
  }

  @Override
  public void close() {
    program.close();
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
