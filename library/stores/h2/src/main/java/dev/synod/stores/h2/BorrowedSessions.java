package dev.synod.stores.h2;

import dev.synod.patterns.store.StoreException;
import dev.synod.stores.jdbc.Dialect.Action;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.h2.jdbc.JdbcConnection;

/**
 * Sessions of the application's data source, returned with its settings.
 *
 * <p>They are rolled back only after a failure, since H2 forgets its prepared statements at each
 * rollback.
 */
record BorrowedSessions(DataSource connections) implements Sessions {

  @Override
  public <T> T run(Action<T> action) throws SQLException {
    try (Connection connection = connections.getConnection()) {
      checkIdle(connection);
      int isolation = connection.getTransactionIsolation();
      boolean autoCommit = connection.getAutoCommit();
      if (isolation != Connection.TRANSACTION_READ_COMMITTED) {
        connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
      }
      connection.setAutoCommit(false);
      try {
        return Sessions.orRollBack(connection, action);
      } finally {
        connection.setAutoCommit(autoCommit);
        if (isolation != Connection.TRANSACTION_READ_COMMITTED) {
          connection.setTransactionIsolation(isolation);
        }
      }
    }
  }

  @Override
  public void close() {
    // The data source is the application's.
  }

  /**
   * A data source may return the caller's own connection, whose transaction this store would
   * commit.
   */
  private static void checkIdle(Connection connection) throws SQLException {
    if (isInTransaction(connection)) {
      throw new StoreException(
          "The data source returned a connection with an open transaction; the store requires a"
              + " dedicated connection",
          false,
          null);
    }
  }

  static boolean isInTransaction(Connection connection) throws SQLException {
    return connection.isWrapperFor(JdbcConnection.class)
        && connection.unwrap(JdbcConnection.class).getSession().hasPendingTransaction();
  }
}
