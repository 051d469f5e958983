package dev.synod.stores.mariadb;

import dev.synod.patterns.store.StoreException;
import dev.synod.stores.jdbc.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Waits for the commits that a session has seen, by committing a write after them. The logs are
 * sequential, so that commit returns only when the earlier ones are on disk, and on a
 * semisynchronous replica if there is one.
 *
 * <p>{@code FLUSH ENGINE LOGS} needs a global privilege, and an update that changes no value is not
 * logged. The write therefore inserts and deletes a row. Each connection has its own key, so
 * flushes do not block each other, and share an fsync.
 */
final class LogFlush {

  private static final String INSERT_OWN_ROW =
      "insert into synod_entry (entry_key, entry_value, revision, nonce_high, nonce_low, released,"
          + " lease_end, retention) select concat('synod-wait/', connection_id()), '', 1, 0, 0,"
          + " true, 0, 0 from dual where ";

  private static final String DELETE_OWN_ROW =
      "delete from synod_entry where entry_key = concat('synod-wait/', connection_id())";

  private static final int TABLE_ACCESS_DENIED = 1142;

  private LogFlush() {}

  /** A transaction that changes a row. */
  interface Write {
    void commit(Connection connection) throws SQLException;
  }

  /** Makes the commit of the open transaction flush, if an SQL condition holds. */
  static void atCommit(Connection connection, String condition) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      if (inserted(statement, condition)) {
        statement.executeUpdate(DELETE_OWN_ROW);
      }
    }
  }

  /** A user who cannot insert runs no pattern, and can still inspect the store. */
  private static boolean inserted(Statement statement, String condition) throws SQLException {
    try {
      return statement.executeUpdate(INSERT_OWN_ROW + condition) > 0;
    } catch (SQLException failure) {
      if (failure.getErrorCode() == TABLE_ACCESS_DENIED) {
        return false;
      }
      throw failure;
    }
  }

  /** Flushes in a new transaction. The connection must have auto-commit enabled. */
  static void now(Connection connection) throws SQLException {
    MariadbDialect.execute(connection, "start transaction read write");
    try {
      atCommit(connection, "true");
      MariadbDialect.execute(connection, MariadbDialect.COMMIT);
    } catch (SQLException failure) {
      MariadbDialect.rollBackAfter(connection, failure);
      throw failure;
    }
  }

  /** Throws unless a flush on the store's connection covers what the caller's has seen. */
  static void checkSameServer(Connection own, Connection callers) throws SQLException {
    String flushed = server(own);
    String read = server(callers);
    if (!flushed.equals(read)) {
      throw new StoreException(
          ("Cannot make a read durable: the read-only transaction runs on %s, but the store's data"
                  + " source leads to %s. Use a read-write transaction, or a store on the"
                  + " transaction's server.")
              .formatted(read, flushed),
          false,
          null);
    }
  }

  private static String server(Connection connection) throws SQLException {
    return Sql.query(
            connection,
            "select @@hostname, @@port, @@datadir",
            row -> row.getString(1) + ":" + row.getString(2) + " (" + row.getString(3) + ")")
        .getFirst();
  }

  /**
   * Whether the store's commits bypass the server's binary log, because of {@code binlog_do_db},
   * {@code binlog_ignore_db} or {@code sql_log_bin}. Reading the filters needs a privilege, so this
   * method commits a write and checks whether the server prepared it for the binary log.
   */
  static boolean bypassesBinaryLog(Connection connection, Write write) throws SQLException {
    long before = prepares(connection);
    try {
      write.commit(connection);
    } catch (SQLException failure) {
      if (failure.getErrorCode() == TABLE_ACCESS_DENIED) {
        // This user could not flush either.
        return false;
      }
      throw failure;
    }
    return prepares(connection) == before;
  }

  private static long prepares(Connection connection) throws SQLException {
    return Sql.query(
            connection, "show session status like 'Handler_prepare'", row -> row.getLong(2))
        .getFirst();
  }
}
