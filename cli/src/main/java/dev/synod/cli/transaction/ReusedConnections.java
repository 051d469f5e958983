package dev.synod.cli.transaction;

import java.io.PrintWriter;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a command's connections open between the calls of its stores. A command uses one at a time,
 * and on PostgreSQL a second one to notify workers, so there is no limit and no waiting. The stores
 * restore the settings that they change. This class is thread-safe.
 */
final class ReusedConnections implements DataSource, AutoCloseable {

  /** A connection that has been idle for longer, as during a confirmation, is checked first. */
  private static final long TRUSTED_NANOS = Duration.ofMillis(500).toNanos();

  private static final int CHECK_SECONDS = 5;

  private record Idle(Connection connection, long sinceNanos) {}

  private final DataSource driver;
  private final Deque<Idle> idle = new ConcurrentLinkedDeque<>();
  private final AtomicLong lost = new AtomicLong();
  private volatile boolean closed;

  ReusedConnections(DataSource driver) {
    this.driver = driver;
  }

  /** Returns the data source that opens the connections, whose class identifies the engine. */
  DataSource driver() {
    return driver;
  }

  /** Returns the number of connections that have been found broken. */
  long lost() {
    return lost.get();
  }

  /** Checks the idle connections. After one has been lost, the others are often broken too. */
  void discardBroken() {
    for (Idle each : List.copyOf(idle)) {
      if (idle.remove(each) && check(each.connection())) {
        keep(each.connection());
      }
    }
  }

  @Override
  public Connection getConnection() throws SQLException {
    for (Idle last = idle.pollFirst(); last != null; last = idle.pollFirst()) {
      if (System.nanoTime() - last.sinceNanos() < TRUSTED_NANOS || check(last.connection())) {
        return lend(last.connection());
      }
    }
    return lend(driver.getConnection());
  }

  private boolean check(Connection connection) {
    try {
      if (connection.isValid(CHECK_SECONDS)) {
        return true;
      }
    } catch (SQLException broken) {
      // The connection is replaced, and the server's error recurs if it is permanent.
    }
    lost.incrementAndGet();
    discard(connection);
    return false;
  }

  private Connection lend(Connection connection) {
    AtomicBoolean returned = new AtomicBoolean();
    return (Connection)
        Proxy.newProxyInstance(
            ReusedConnections.class.getClassLoader(),
            new Class<?>[] {Connection.class},
            (self, method, arguments) -> {
              if (method.getName().equals("close")) {
                if (!returned.getAndSet(true)) {
                  takeBack(connection);
                }
                return null;
              }
              return call(connection, method, arguments);
            });
  }

  private static @Nullable Object call(Object target, Method method, Object @Nullable [] arguments)
      throws Throwable {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException failure) {
      throw Objects.requireNonNullElse(failure.getCause(), failure);
    }
  }

  private void takeBack(Connection connection) throws SQLException {
    if (connection.isClosed()) {
      lost.incrementAndGet();
    } else if (connection.getAutoCommit()) {
      keep(connection);
    } else {
      // It may have an open transaction, which the next call would continue.
      discard(connection);
    }
  }

  private void keep(Connection connection) {
    idle.addFirst(new Idle(connection, System.nanoTime()));
    if (closed) {
      close();
    }
  }

  private static void discard(Connection connection) {
    try {
      connection.close();
    } catch (SQLException broken) {
      // The server ends the session when the socket is closed.
    }
  }

  @Override
  public void close() {
    closed = true;
    for (Idle each = idle.pollFirst(); each != null; each = idle.pollFirst()) {
      discard(each.connection());
    }
  }

  @Override
  public Connection getConnection(String user, String password) throws SQLException {
    throw new SQLFeatureNotSupportedException("The credentials are those of the URL");
  }

  @Override
  public PrintWriter getLogWriter() throws SQLException {
    return driver.getLogWriter();
  }

  @Override
  public void setLogWriter(PrintWriter writer) throws SQLException {
    driver.setLogWriter(writer);
  }

  @Override
  public int getLoginTimeout() throws SQLException {
    return driver.getLoginTimeout();
  }

  @Override
  public void setLoginTimeout(int seconds) throws SQLException {
    driver.setLoginTimeout(seconds);
  }

  @Override
  public Logger getParentLogger() throws SQLFeatureNotSupportedException {
    return driver.getParentLogger();
  }

  @Override
  public <T> T unwrap(Class<T> type) throws SQLException {
    return driver.unwrap(type);
  }

  @Override
  public boolean isWrapperFor(Class<?> type) throws SQLException {
    return driver.isWrapperFor(type);
  }
}
