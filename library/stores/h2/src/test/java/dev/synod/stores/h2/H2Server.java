package dev.synod.stores.h2;

import dev.synod.patterns.conformance.StalledDiskContract;
import dev.synod.testing.DiskStall;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcConnectionPool;
import org.h2.tools.Server;

/** A file database in a process of its own, which a test can stall and kill. */
final class H2Server implements AutoCloseable {

  private final Path directory;
  private final JdbcConnectionPool pool;
  private String port = "0";
  private Process process;

  H2Server(Path directory) {
    this.directory = directory;
    launch();
    String settings = ";WRITE_DELAY=0;DB_CLOSE_DELAY=-1";
    pool =
        JdbcConnectionPool.create(
            "jdbc:h2:tcp://127.0.0.1:" + port + "/store" + settings, "sa", "");
    pool.setMaxConnections(10 * StalledDiskContract.STALLED_CALLS);
  }

  /** Takes the directory and the port, prints the port, and serves until its input ends. */
  public static void main(String[] arguments) throws SQLException, IOException {
    Server server =
        Server.createTcpServer("-baseDir", arguments[0], "-tcpPort", arguments[1], "-ifNotExists");
    System.out.println(server.start().getPort());
    System.in.readAllBytes();
    Runtime.getRuntime().halt(0);
  }

  private void launch() {
    try {
      process =
          new ProcessBuilder(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-XX:TieredStopAtLevel=1",
                  "-XX:+UseSerialGC",
                  "-Dh2.bindAddress=127.0.0.1",
                  "-cp",
                  System.getProperty("java.class.path"),
                  H2Server.class.getName(),
                  directory.toString(),
                  port)
              .redirectError(ProcessBuilder.Redirect.INHERIT)
              .start();
      port = process.inputReader().readLine();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  DataSource dataSource() {
    return pool;
  }

  /** Blocks the writes to the file. Connecting writes the settings, so the pool is filled first. */
  DiskStall stallLog() {
    try {
      List<Connection> connections = new ArrayList<>();
      while (connections.size() < StalledDiskContract.STALLED_CALLS) {
        connections.add(pool.getConnection());
      }
      for (Connection connection : connections) {
        connection.close();
      }
    } catch (SQLException failure) {
      throw new AssertionError(failure);
    }
    return DiskStall.of(List.of(process.toHandle()), directory.resolve("store.mv.db"));
  }

  void killAndRestart() {
    process.destroyForcibly().onExit().join();
    launch();
  }

  @Override
  public void close() {
    pool.dispose();
    process.destroyForcibly().onExit().join();
  }
}
