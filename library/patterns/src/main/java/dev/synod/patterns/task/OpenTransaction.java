package dev.synod.patterns.task;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.store.StoreException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/** The transaction of a running handler, which another thread ends if the handler is stuck. */
final class OpenTransaction implements AutoCloseable {
  private static final long PAUSE_NANOS = Duration.ofMillis(10).toNanos();

  private final TaskRuntime runtime;
  private final Connection connection;
  private final AtomicBoolean taken = new AtomicBoolean();
  private volatile boolean aborted;

  OpenTransaction(TaskRuntime runtime, Connection connection) {
    this.runtime = runtime;
    this.connection = connection;
  }

  /** Releases the locks and the connection, unless the handler has returned. This can block. */
  void abort(String task) {
    if (taken.getAndSet(true)) {
      return;
    }
    try {
      try {
        runtime.store().cancelStatement(connection);
      } finally {
        release();
      }
    } catch (SQLException | StoreException failure) {
      runtime.host().report("Cannot abort the transaction of " + task, failure);
    } finally {
      aborted = true;
    }
  }

  /** A pool must not get a working connection back while the handler can still write to it. */
  private void release() throws SQLException {
    if (!disconnect()) {
      connection.rollback();
      return;
    }
    try {
      connection.close();
    } catch (SQLException disconnected) {
      // The pool has failed to reset the connection, and replaces it.
    }
  }

  @SuppressWarnings("ReferenceEquality") // A wrapper can be equal to its target.
  private boolean disconnect() throws SQLException {
    try {
      Connection physical = connection.unwrap(Connection.class);
      physical.abort(Runnable::run);
      if (!physical.isClosed() && physical != connection) {
        physical.close(); // H2 ignores abort.
      }
      return physical.isClosed();
    } catch (SQLFeatureNotSupportedException unsupported) {
      return false;
    }
  }

  /**
   * Ends the time in which the transaction can be aborted. It waits for an abort that has begun,
   * which could otherwise hit the connection's next user.
   *
   * @throws TimeoutException if the transaction was aborted, and must not commit
   */
  @Override
  public void close() throws TimeoutException {
    if (!taken.getAndSet(true)) {
      return;
    }
    Host host = runtime.host();
    while (!aborted) {
      try {
        host.signal().awaitUntil(host.nanoTime() + PAUSE_NANOS);
      } catch (InterruptedException ignoredByHandler) {
        // The attempt fails anyway.
      }
    }
    throw new TimeoutException("the transaction was aborted because its handler was stuck");
  }
}
