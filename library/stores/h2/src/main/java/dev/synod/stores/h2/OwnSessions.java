package dev.synod.stores.h2;

import dev.synod.patterns.store.StoreException;
import dev.synod.stores.jdbc.Dialect.Action;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Sessions that only the store uses.
 *
 * <p>H2's own pool rolls each connection back when it is returned, and H2 forgets its prepared
 * statements at each rollback. Preparing them takes a third of the time of a lock.
 */
final class OwnSessions implements Sessions {

  private final String url;
  private final Semaphore free;
  private final Queue<Connection> idle = new ConcurrentLinkedQueue<>();
  private volatile boolean closed;

  /**
   * Opens nothing yet.
   *
   * @param most sessions at a time; others wait
   */
  OwnSessions(String url, int most) {
    this.url = url;
    this.free = new Semaphore(most);
  }

  @Override
  public <T> T run(Action<T> action) throws SQLException {
    free.acquireUninterruptibly();
    try {
      Connection connection = take();
      try {
        return Sessions.orRollBack(connection, action);
      } finally {
        idle.add(connection);
        if (closed) {
          closeIdle();
        }
      }
    } finally {
      free.release();
    }
  }

  private Connection take() throws SQLException {
    if (closed) { // a new session would open the file again
      throw StoreException.closed();
    }
    for (@Nullable Connection used = idle.poll(); used != null; used = idle.poll()) {
      if (!used.isClosed()) { // as when H2 has closed the file after a failure to write
        return used;
      }
    }
    Connection connection = DriverManager.getConnection(url, "synod", "");
    connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
    connection.setAutoCommit(false);
    return connection;
  }

  /** Closes each session as soon as it is idle; H2 closes the file with the last one. */
  @Override
  public void close() {
    closed = true;
    try {
      closeIdle();
    } catch (SQLException failure) {
      throw H2Dialect.ERRORS.failed("close", failure);
    }
  }

  private void closeIdle() throws SQLException {
    for (@Nullable Connection next = idle.poll(); next != null; next = idle.poll()) {
      next.close();
    }
  }
}
