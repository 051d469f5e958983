package dev.synod.inspection.postgres;

import java.io.File;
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
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * A PostgreSQL server on the loopback interface, which ends with the tests. Debian's programs are
 * used; the system property {@code synod.postgres} names the folder of others.
 */
public final class PostgresServer implements AutoCloseable {

  private static final int POLLS = 1_500;
  private static final long POLL_NANOS = 20_000_000;
  private static final int SEGMENT_BYTES = 32 * 8_192;
  private static final long TRANSACTIONS_OF_A_SEGMENT = 4L * SEGMENT_BYTES;

  /** Ends the server when it is told to, or when nobody is left who could tell it. */
  private static final String UNTIL_END_OF_INPUT =
      "\"$@\" </dev/null & server=$!; read -r line; kill -QUIT $server; wait $server";

  private final Path folder;
  private final int port;
  private final Process process;

  private PostgresServer(Path folder, int port, List<String> settings) {
    this.folder = folder;
    this.port = port;
    List<String> words = new ArrayList<>(List.of("sh", "-c", UNTIL_END_OF_INPUT, "sh"));
    words.addAll(command("postgres", "-D", "data", "-k", "", "-h", "127.0.0.1", "-p", "" + port));
    settings.forEach(setting -> words.addAll(List.of("-c", setting)));
    try {
      this.process = in(folder, words).start();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    await(() -> value("postgres", "select 1").equals("1"));
  }

  /** Starts an empty server that lets every role in, and the role {@code locked} by password. */
  public static PostgresServer start(String... settings) {
    return start(0, settings);
  }

  /** The same, after so many transactions. */
  public static PostgresServer start(long transactions, String... settings) {
    try {
      Path folder = Files.createTempDirectory("synod-postgres");
      run(
          folder,
          command(
              "initdb",
              "-D",
              "data",
              "-U",
              "postgres",
              "-A",
              "trust",
              "-E",
              "UTF8",
              "--locale=C",
              "--no-sync"));
      Path access = folder.resolve("data/pg_hba.conf");
      Files.writeString(
          access, "host all locked 127.0.0.1/32 scram-sha-256\n" + Files.readString(access));
      if (transactions > 0) {
        run(folder, command("pg_resetwal", "-D", "data", "-x", "" + transactions));
        // The server expects the part of the commit log that those transactions would have written.
        String segment = "%04X".formatted(transactions / TRANSACTIONS_OF_A_SEGMENT);
        Files.write(folder.resolve("data/pg_xact").resolve(segment), new byte[SEGMENT_BYTES]);
      }
      return new PostgresServer(folder, freePort(), List.of(settings));
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** Starts a standby of this server with a name. */
  public PostgresServer standby(String name) {
    try {
      Path copy = Files.createTempDirectory("synod-postgres");
      String primary =
          "host=127.0.0.1 port=%d user=postgres application_name=%s".formatted(port, name);
      run(
          copy,
          command("pg_basebackup", "-D", "data", "-R", "-c", "fast", "--no-sync", "-d", primary));
      return new PostgresServer(copy, freePort(), List.of());
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  /** PostgreSQL refuses to run as root; in a namespace of its own, root is somebody else. */
  static List<String> command(String program, String... options) {
    List<String> words = new ArrayList<>();
    if (System.getProperty("user.name").equals("root")) {
      words.addAll(List.of("unshare", "-U"));
    }
    words.add(programs().resolve(program).toString());
    words.addAll(List.of(options));
    return words;
  }

  private static Path programs() {
    String given = System.getProperty("synod.postgres");
    if (given != null) {
      return Path.of(given);
    }
    try (Stream<Path> versions = Files.list(Path.of("/usr/lib/postgresql"))) {
      return versions
          .max(Comparator.comparing(path -> Integer.valueOf(path.getFileName().toString())))
          .orElseThrow()
          .resolve("bin");
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private static ProcessBuilder in(Path folder, List<String> command) {
    return new ProcessBuilder(command)
        .directory(folder.toFile())
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(folder.resolve("log").toFile()));
  }

  private static void run(Path folder, List<String> command) throws IOException {
    try {
      if (in(folder, command).start().waitFor() != 0) {
        throw new IOException(command + " failed: " + Files.readString(folder.resolve("log")));
      }
    } catch (InterruptedException interrupt) {
      throw new IOException(interrupt);
    }
  }

  /** The address of a database, as users give it. */
  public String url(String database) {
    return "jdbc:postgresql://127.0.0.1:%d/%s?user=postgres".formatted(port, database);
  }

  public int port() {
    return port;
  }

  public Connection connect(String database) throws SQLException {
    return DriverManager.getConnection(url(database));
  }

  /** Makes a database and runs statements in it. */
  public void create(String database, String... statements) {
    execute("postgres", "create database " + database);
    execute(database, statements);
  }

  /** Runs statements, each in a transaction of its own. */
  public void execute(String database, String... statements) {
    try (Connection connection = connect(database);
        Statement statement = connection.createStatement()) {
      for (String each : statements) {
        statement.execute(each);
      }
    } catch (SQLException failure) {
      throw new AssertionError(failure);
    }
  }

  /** Creates the superuser {@code later}, for whom {@code now()} is two hours ahead. */
  void addRoleTwoHoursAhead() {
    execute(
        "postgres",
        "create schema ahead",
        "create function ahead.now() returns timestamptz language sql"
            + " as $$ select pg_catalog.now() + '2 h' $$",
        "create role later login superuser",
        "alter role later set search_path = ahead, pg_catalog");
  }

  /** The first value of an answer. */
  public String value(String database, String query) {
    try (Connection connection = connect(database);
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      return rows.next() ? String.valueOf(rows.getString(1)) : "";
    } catch (SQLException failure) {
      throw new AssertionError(failure);
    }
  }

  /** Waits until something that fails at first is so. */
  public void await(Callable<Boolean> condition) {
    Throwable last = null;
    for (int poll = 0; poll < POLLS && process.isAlive(); poll++) {
      try {
        if (condition.call()) {
          return;
        }
      } catch (Exception | AssertionError notYet) {
        last = notYet;
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
    try {
      throw new AssertionError(Files.readString(folder.resolve("log")), last);
    } catch (IOException gone) {
      throw new UncheckedIOException(gone);
    }
  }

  @Override
  public void close() {
    try {
      process.getOutputStream().close();
      process.waitFor();
      if (Files.exists(folder)) {
        try (Stream<Path> files = Files.walk(folder)) {
          files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
        }
      }
    } catch (IOException | InterruptedException ended) {
      // The server is gone.
    }
  }
}
