package dev.synod.stores.mariadb;

import dev.synod.stores.jdbc.Dialect.Action;
import dev.synod.stores.jdbc.Sql;
import java.sql.Connection;
import java.sql.SQLException;

/** The statements with which the task store examines and controls a session's transaction. */
final class TaskSession {
  private static final int TRANSACTION_IN_PROGRESS = 1568;
  private static final int NO_SUCH_SAVEPOINT = 1305;

  private TaskSession() {}

  /** Returns whether a connection has an open transaction. */
  static boolean isInTransaction(Connection connection) throws SQLException {
    try {
      Sql.update(connection, "set transaction read write");
      return false;
    } catch (SQLException failure) {
      if (failure.getErrorCode() == TRANSACTION_IN_PROGRESS) {
        return true;
      }
      throw failure;
    }
  }

  /** Runs an action in the caller's transaction, or in one of its own if there is none. */
  static <T> T atomically(Connection connection, Action<T> action) throws SQLException {
    if (!connection.getAutoCommit() || isInTransaction(connection)) {
      return action.run(connection);
    }
    Sql.update(connection, "start transaction");
    try {
      T result = action.run(connection);
      Sql.update(connection, MariadbDialect.COMMIT);
      return result;
    } catch (SQLException failure) {
      throw undo(connection, "rollback and no chain", failure);
    }
  }

  /** Runs a rollback after a failure, which may have ended the transaction, and returns it. */
  static SQLException undo(Connection connection, String rollback, SQLException failure) {
    try {
      Sql.update(connection, rollback);
    } catch (SQLException another) {
      failure.addSuppressed(another);
    }
    return failure;
  }

  /** Marks the transaction in which a handler runs. */
  static int mark(Connection connection) throws SQLException {
    return Sql.update(connection, "savepoint before_handler");
  }

  /** Removes the {@link #mark}, and returns false if it has ended with its transaction. */
  static boolean release(Connection connection) throws SQLException {
    try {
      Sql.update(connection, "release savepoint before_handler");
      return true;
    } catch (SQLException failure) {
      if (failure.getErrorCode() == NO_SUCH_SAVEPOINT) {
        return false;
      }
      throw failure;
    }
  }

  /** Makes the next statement read only committed rows. */
  static int readCommitted(Connection connection) throws SQLException {
    return Sql.update(connection, "set transaction isolation level read committed");
  }
}
