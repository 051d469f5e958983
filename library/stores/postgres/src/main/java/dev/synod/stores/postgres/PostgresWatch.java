package dev.synod.stores.postgres;

import dev.synod.patterns.host.SimulationHook;
import dev.synod.patterns.store.Limits;
import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.store.Subscriptions;
import dev.synod.patterns.store.Watch;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;

/**
 * Listens on one connection for all subscriptions, from the first one on. Notifications are lost
 * while it reconnects.
 */
final class PostgresWatch implements Watch {

  private static final int LOOK_MILLIS = 250;
  private static final int RECONNECT_MILLIS = 500;

  /** After this many polls without a notification, the connection is checked. */
  private static final int LOOKS_BEFORE_ASKING = 8;

  private static final int ANSWER_SECONDS = 2;

  private final DataSource connections;
  private final Subscriptions subscriptions = new Subscriptions();
  private final ReentrantLock lock = new ReentrantLock();
  private @Nullable Thread thread;
  private volatile boolean closed;

  PostgresWatch(DataSource connections) {
    this.connections = connections;
  }

  @Override
  public Subscription watch(String prefix, Consumer<String> hints) {
    Limits.STANDARD.checkPrefix(prefix);
    if (!closed && SimulationHook.dropsNotifications()) {
      return () -> {};
    }
    lock.lock();
    try {
      if (closed) {
        throw StoreException.closed();
      }
      if (thread == null) {
        Connection connection = listening();
        thread = Thread.ofPlatform().daemon().name("synod-hints").start(() -> run(connection));
      }
      return subscriptions.add(prefix, hints);
    } catch (SQLException failure) {
      throw PostgresDialect.ERRORS.failed("listen", failure);
    } finally {
      lock.unlock();
    }
  }

  void close() {
    closed = true;
    subscriptions.clear();
  }

  private Connection listening() throws SQLException {
    Connection connection = connections.getConnection();
    try (Statement statement = connection.createStatement()) {
      connection.setAutoCommit(true);
      statement.execute("listen synod_entry");
      return connection;
    } catch (SQLException failure) {
      connection.close();
      throw failure;
    }
  }

  private void run(Connection first) {
    @Nullable Connection connection = first;
    while (!closed) {
      try {
        connection = connection == null ? listening() : connection;
        deliverUntilClosed(connection);
      } catch (SQLException lost) {
        giveBack(connection);
        connection = null;
        pause();
      }
    }
    giveBack(connection);
  }

  private void deliverUntilClosed(Connection connection) throws SQLException {
    PGConnection notified = connection.unwrap(PGConnection.class);
    int quiet = 0;
    while (!closed) {
      PGNotification[] notifications = notified.getNotifications(LOOK_MILLIS);
      if (notifications != null && notifications.length > 0) {
        quiet = 0;
        for (PGNotification notification : notifications) {
          key(notification.getParameter())
              .ifPresent(key -> subscriptions.publish(key, Runnable::run));
        }
      } else if (++quiet == LOOKS_BEFORE_ASKING) {
        quiet = 0;
        if (!connection.isValid(ANSWER_SECONDS)) {
          throw new SQLException("the LISTEN connection was lost");
        }
      }
    }
    try (Statement statement = connection.createStatement()) {
      statement.execute("unlisten synod_entry");
    }
  }

  /** Other applications may notify the channel with any payload. */
  private static Optional<String> key(String hexadecimal) {
    try {
      byte[] utf8 = HexFormat.of().parseHex(hexadecimal);
      return Optional.of(new String(utf8, StandardCharsets.UTF_8));
    } catch (IllegalArgumentException foreign) {
      return Optional.empty();
    }
  }

  private static void giveBack(@Nullable Connection connection) {
    if (connection != null) {
      try {
        connection.close();
      } catch (SQLException alreadyLost) {
        // The connection is already closed.
      }
    }
  }

  private static void pause() {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RECONNECT_MILLIS));
  }
}
