package dev.synod.inspection.postgres;

import dev.synod.fixtures.PostgresPrograms;
import dev.synod.fixtures.PostgresServer;
import dev.synod.fixtures.Program;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Makes a server look as if time had passed. */
final class Aging {

  private static final int SEGMENT_BYTES = 32 * 8_192;
  private static final long TRANSACTIONS_OF_A_SEGMENT = 4L * SEGMENT_BYTES;

  private Aging() {}

  /** Sets the next transaction ID of a server that is not running. */
  static void skipTransactions(Path data, long transactions) {
    Program.run(
        data.getParent(),
        PostgresPrograms.installed()
            .command("pg_resetwal", "-D", data.toString(), "-x", "" + transactions));
    // The server expects the part of the commit log that those transactions would have written.
    String segment = "%04X".formatted(transactions / TRANSACTIONS_OF_A_SEGMENT);
    try {
      Files.write(data.resolve("pg_xact").resolve(segment), new byte[SEGMENT_BYTES]);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** Creates the superuser {@code later}, for whom {@code now()} is two hours ahead. */
  static void addRoleTwoHoursAhead(PostgresServer server) {
    server.execute(
        "postgres",
        "create schema ahead",
        "create function ahead.now() returns timestamptz language sql"
            + " as $$ select pg_catalog.now() + '2 h' $$",
        "create role later login superuser",
        "alter role later set search_path = ahead, pg_catalog");
  }
}
