package dev.synod.junit.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Opens the real connections of one DataSource. A simulation needs more of them than a small pool
 * has: one for itself, and a whole pool for each process. A Hikari pool is therefore only a model,
 * and the connections come from an unlimited copy with the same settings.
 */
final class Source {

  /**
   * A connection.
   *
   * @param borrowed the object that the DataSource returned
   */
  record Opened(Connection connection, Connection borrowed) {}

  private static final String HIKARI = "com.zaxxer.hikari.HikariDataSource";
  private static final int UNLIMITED = 10_000;
  private static final int HIKARI_DEFAULT_SIZE = 10;

  final DataSource target;

  /** The connections that no run is using. */
  final Deque<Session> spare = new ArrayDeque<>();

  final int poolSize;
  final long poolTimeoutNanos;
  private final @Nullable DataSource copy;

  Source(DataSource target) {
    this.target = target;
    Class<?> type = target.getClass();
    while (type != null && !type.getName().equals(HIKARI)) {
      type = type.getSuperclass();
    }
    if (type == null) {
      this.copy = null;
      this.poolSize = UNLIMITED;
      this.poolTimeoutNanos = Session.NO_TIMEOUT;
    } else {
      int size = (int) Reflection.get(target, "getMaximumPoolSize");
      long millis = (long) Reflection.get(target, "getConnectionTimeout");
      this.poolSize = size < 1 ? HIKARI_DEFAULT_SIZE : size;
      this.poolTimeoutNanos =
          millis == Integer.MAX_VALUE ? Session.NO_TIMEOUT : TimeUnit.MILLISECONDS.toNanos(millis);
      this.copy = unlimitedCopy(target, (DataSource) Reflection.create(type));
    }
  }

  private static DataSource unlimitedCopy(DataSource pool, DataSource copy) {
    Reflection.call(pool, "copyStateTo", copy);
    Reflection.write(copy, "metricsTrackerFactory", null);
    Reflection.write(copy, "metricRegistry", null);
    Reflection.write(copy, "healthCheckRegistry", null);
    Reflection.call(copy, "setPoolName", "synod-simulation");
    Reflection.call(copy, "setRegisterMbeans", false);
    Reflection.call(copy, "setLeakDetectionThreshold", 0L);
    Reflection.call(copy, "setMaximumPoolSize", UNLIMITED);
    Reflection.call(copy, "setMinimumIdle", 0);
    Reflection.call(copy, "setConnectionTimeout", Worker.limitNanos() / 1_000_000);
    return copy;
  }

  /** Whether connections keep their sessions when the application closes them. */
  boolean isPool() {
    return copy != null;
  }

  /** Whether this seems to be, or to wrap, a pool whose limits are not modeled. */
  boolean hidesPool() {
    String limits =
        "getMax(Active|Total|Connections|PoolSize)|getTargetDataSource|getDataSource"
            + "|getResolvedDataSources";
    return !isPool()
        && Arrays.stream(target.getClass().getMethods())
            .anyMatch(method -> method.getName().matches(limits));
  }

  Opened open(Worker worker) throws SQLException {
    Worker.Job job =
        worker.submit(() -> {
          if (copy == null) {
            Connection connection = SimulatedDataSource.bypass(target);
            return new Opened(connection, connection);
          }
          Connection borrowed = copy.getConnection();
          return new Opened(borrowed.unwrap(Connection.class), borrowed);
        });
    if (!job.await(Worker.limitNanos())) {
      throw new UncontrolledException(
          "The DataSource returned no connection within "
              + Worker.limit()
              + ". A pool other than HikariCP needs one more connection than the test uses.");
    }
    if (job.failure != null) {
      throw unreachable(job.failure);
    }
    return (Opened) Objects.requireNonNull(job.get());
  }

  /**
   * Closes a connection.
   *
   * @param reusable whether a pool of the application may hand it out again
   */
  void close(Opened opened, boolean reusable) throws SQLException {
    if (copy != null) {
      opened.connection().close();
      Reflection.call(copy, "evictConnection", opened.borrowed());
    } else if (reusable) {
      opened.connection().close();
    } else {
      try (Connection connection = opened.connection()) {
        connection.abort(Runnable::run);
      } catch (SQLException alreadyClosed) {
        // Some pools complain about a connection that comes back closed.
      }
    }
  }

  void close() {
    if (copy != null) {
      Reflection.call(copy, "close");
    }
  }

  /** Drivers and pools hide the reason in the last cause. The URL is shown without credentials. */
  private UncontrolledException unreachable(Throwable failure) {
    Throwable reason = failure;
    while (reason.getCause() != null) {
      reason = reason.getCause();
    }
    String place =
        copy != null && Reflection.call(copy, "getJdbcUrl") instanceof String url
            ? url.replaceFirst("//[^/]*@", "//").replaceFirst("[?;(].*", "")
            : "the database";
    return new UncontrolledException("Could not connect to " + place, reason);
  }
}
