package dev.synod.stores.postgres;

import dev.synod.fixtures.Directories;
import dev.synod.fixtures.Ports;
import dev.synod.fixtures.PostgresPrograms;
import dev.synod.fixtures.PostgresServer;
import dev.synod.fixtures.Program;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.postgresql.ds.PGSimpleDataSource;

/** A pooler that gives each transaction whichever of its few server connections is free. */
final class PgBouncer implements AutoCloseable {

  private final int port;
  private final Program program;

  private PgBouncer(int port, Program program) {
    this.port = port;
    this.program = program;
  }

  /** Starts one before a server, whose sessions begin with a statement. */
  static PgBouncer start(PostgresServer engine, String first) {
    int port = Ports.free();
    Path directory = Directories.temporary("pgbouncer");
    try {
      Files.writeString(directory.resolve("pgbouncer.ini"), settings(engine.port(), port, first));
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    Program program =
        Program.start(
            directory, PostgresPrograms.unprivileged(List.of("pgbouncer", "pgbouncer.ini")));
    program.awaitPort(port);
    return new PgBouncer(port, program);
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

  PGSimpleDataSource dataSource() {
    return PostgresServer.dataSource(port);
  }

  @Override
  public void close() {
    program.close();
  }
}
