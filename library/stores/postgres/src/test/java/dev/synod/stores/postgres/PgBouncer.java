package dev.synod.stores.postgres;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.postgresql.ds.PGSimpleDataSource;

/** A pooler that gives each transaction whichever of its few server connections is free. */
final class PgBouncer implements AutoCloseable {

  private static final int START_POLLS = 1_000;
  private static final long NANOS_BETWEEN_POLLS = 10_000_000;

  private final int port;
  private final Process process;

  private PgBouncer(int port, Process process) {
    this.port = port;
    this.process = process;
  }

  /** Starts one before a server, whose sessions begin with a statement. */
  static PgBouncer start(PostgresEngine engine, String first) {
    try {
      int port = freePort();
      Path folder = Files.createTempDirectory("synod-pgbouncer");
      Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
      Path settings = folder.resolve("pgbouncer.ini");
      Files.writeString(settings, settings(engine.port(), port, first));
      List<String> command = new ArrayList<>(List.of("pgbouncer", "-q"));
      if (System.getProperty("user.name").equals("root")) {
        command.addAll(List.of("-u", "nobody"));
      }
      command.add(settings.toString());
      Process process =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(folder.resolve("log").toFile())
              .start();
      Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
      await(port, process, folder);
      return new PgBouncer(port, process);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private static String settings(int server, int port, String first) {
    return """
    [databases]
    postgres = host=127.0.0.1 port=%d user=postgres connect_query='%s'
    [pgbouncer]
    listen_addr = 127.0.0.1
    listen_port = %d
    unix_socket_dir =
    auth_type = any
    pool_mode = transaction
    default_pool_size = 3
    ignore_startup_parameters = extra_float_digits
    """
        .formatted(server, first.replace("'", "''"), port);
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  private static void await(int port, Process process, Path folder) throws IOException {
    for (int poll = 1; ; poll++) {
      try {
        new Socket(InetAddress.getLoopbackAddress(), port).close();
        return;
      } catch (IOException notYet) {
        if (poll == START_POLLS || !process.isAlive()) {
          throw new IOException(
              "pgbouncer does not answer: " + Files.readString(folder.resolve("log")), notYet);
        }
        LockSupport.parkNanos(NANOS_BETWEEN_POLLS);
      }
    }
  }

  PGSimpleDataSource dataSource() {
    return PostgresEngine.dataSource(port);
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
