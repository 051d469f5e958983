package dev.synod.deployment.engine.postgresql;

import dev.synod.deployment.Loopback;
import dev.synod.deployment.Program;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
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
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.compressors.xz.XZCompressorInputStream;

/** A PostgreSQL server at an address of the loopback interface. */
public final class PostgresServer implements AutoCloseable {

  private static final String PASSWORD = "secret";

  private static final class Programs {
    static final Path FOLDER = unpack();
  }

  private final String address;
  private final Program program;

  private PostgresServer(Path folder, String address, List<String> settings) {
    this.address = address;
    List<String> words = command("postgres", "-D", "data", "-k", folder.toString(), "-h", address);
    settings.forEach(setting -> words.add("--" + setting));
    this.program = Program.start(folder, Map.of(), words);
    program.await("it answers", () -> value("select 1").equals("1"));
  }

  /** Starts an empty server in an empty folder. */
  public static PostgresServer start(Path folder) {
    return start(folder, List.of());
  }

  /** Starts an empty server with settings of the form {@code name=value}. */
  static PostgresServer start(Path folder, List<String> settings) {
    try {
      Files.writeString(folder.resolve("password"), PASSWORD);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    Program.run(
        folder,
        command(
            "initdb",
            "-D",
            "data",
            "-U",
            "postgres",
            "-A",
            "scram-sha-256",
            "--pwfile=password",
            "-E",
            "UTF8",
            "--locale=C",
            "--no-sync"));
    Loopback loopback = Loopback.of(List.of("postgresql"), 5432);
    return new PostgresServer(folder, loopback.in("postgresql"), settings);
  }

  /** PostgreSQL refuses to run as root; in a namespace of its own, root is somebody else. */
  private static List<String> command(String program, String... options) {
    List<String> words = new ArrayList<>();
    if (System.getProperty("user.name").equals("root")) {
      words.addAll(List.of("unshare", "-U"));
    }
    words.add(Programs.FOLDER.resolve("bin").resolve(program).toString());
    words.addAll(List.of(options));
    return words;
  }

  private static Path unpack() {
    String system =
        System.getProperty("os.name").toLowerCase(Locale.ROOT).contains("mac") ? "darwin" : "linux";
    String machine = System.getProperty("os.arch").equals("aarch64") ? "arm_64" : "x86_64";
    String archive = "/postgres-%s-%s.txz".formatted(system, machine);
    try (InputStream stream = PostgresServer.class.getResourceAsStream(archive);
        TarArchiveInputStream entries =
            new TarArchiveInputStream(
                new XZCompressorInputStream(new BufferedInputStream(stream)))) {
      Path folder = Files.createTempDirectory("synod-postgres");
      Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(folder)));
      for (TarArchiveEntry entry; (entry = entries.getNextEntry()) != null; ) {
        Path target = folder.resolve(entry.getName());
        if (entry.isDirectory()) {
          Files.createDirectories(target);
        } else {
          Files.createDirectories(target.getParent());
          if (entry.isSymbolicLink()) {
            Files.createSymbolicLink(target, Path.of(entry.getLinkName()));
          } else {
            Files.copy(entries, target);
            target.toFile().setExecutable((entry.getMode() & 0100) != 0);
          }
        }
      }
      return folder;
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private static void delete(Path folder) {
    try (Stream<Path> tree = Files.walk(folder)) {
      tree.sorted(Comparator.reverseOrder()).forEach(each -> each.toFile().delete());
    } catch (IOException alreadyGone) {
      // Nothing is left to do.
    }
  }

  /** A new connection. */
  public Connection connect() throws SQLException {
    return DriverManager.getConnection(url());
  }

  /** The JDBC URL, with the credentials. */
  public String url() {
    return "jdbc:postgresql://%s/postgres?user=postgres&password=%s".formatted(address, PASSWORD);
  }

  /** Runs statements, as psql does with a file. */
  public void execute(String sql) {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    } catch (SQLException failure) {
      throw new AssertionError(failure.getMessage() + "\n" + sql, failure);
    }
  }

  /** The first value of an answer. */
  public String value(String query) throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      return rows.next() ? rows.getString(1) : "";
    }
  }

  Program program() {
    return program;
  }

  @Override
  public void close() {
    program.close();
  }
}
