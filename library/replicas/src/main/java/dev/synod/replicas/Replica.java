package dev.synod.replicas;

import dev.synod.patterns.host.Host;
import dev.synod.replicas.ReplicationLog.Standing;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.WeakHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** One replica, with its availability and the positions of its connections. Thread-safe. */
final class Replica {

  private static final System.Logger LOG = System.getLogger(ReadReplicas.class.getName());

  /** A position is read again after this time, which reveals a failover or another server. */
  private static final long REMEMBERED_NANOS = Duration.ofSeconds(1).toNanos();

  private static final long WITHOUT_WAITS_NANOS = Duration.ofSeconds(5).toNanos();

  private final String name;
  private final DataSource pool;
  private final ReplicationLog log;
  private final Host host;
  private final ReentrantLock lock = new ReentrantLock();

  /** The server of each physical connection, because a load balancer can assign several. */
  private final Map<Connection, Remembered> servers = new WeakHashMap<>();

  /** The latest position that was read from each server, on any of its connections. */
  private final Map<String, Optional<Position>> positions = new HashMap<>();

  /** The servers that a connection has left for another one. */
  private final Set<String> formerServers = new TreeSet<>();

  private volatile @Nullable String unavailability = "it has not been checked";
  private volatile boolean alternatesServers;
  private volatile long availableUntilNanos;

  /** A position within the maximum lag. The monitor sees only one server behind a load balancer. */
  private volatile Position floor = Position.START;

  private volatile long waitsFromNanos;

  private record Remembered(String server, long readNanos) {}

  /** A connection outside a transaction, with a position that its server has applied. */
  record Checked(Replica replica, Connection connection, Position applied) {}

  Replica(String name, DataSource pool, ReplicationLog log, Host host) {
    this.name = name;
    this.pool = pool;
    this.log = log;
    this.host = host;
    this.waitsFromNanos = host.nanoTime();
  }

  String name() {
    return name;
  }

  DataSource pool() {
    return pool;
  }

  boolean isAvailable() {
    return unavailability == null
        && !alternatesServers
        && host.nanoTime() - availableUntilNanos < 0;
  }

  /** Returns why the replica is skipped, if a check has found a reason. */
  Optional<String> warning() {
    return Optional.ofNullable(unavailability).map(this::skippedBecause);
  }

  private String skippedBecause(String reason) {
    return "Replica '%s' is skipped, because %s".formatted(name, reason);
  }

  void setAvailable(Position recent, long nanos) {
    floor = recent;
    availableUntilNanos = nanos;
    if (unavailability != null) {
      unavailability = null;
      LOG.log(Level.INFO, "Replica ''{0}'' serves reads", name);
    }
  }

  void setUnavailable(String reason) {
    String earlier = unavailability;
    unavailability = reason;
    if (!reason.equals(earlier)) {
      LOG.log(Level.WARNING, skippedBecause(reason));
    }
  }

  void setFailed(SQLException failure) {
    LOG.log(Level.DEBUG, () -> "A check of replica '%s' has failed".formatted(name), failure);
    setUnavailable(
        failure.getSQLState() == null
            ? "its pool has no connection"
            : "it does not respond (SQL state %s)".formatted(failure.getSQLState()));
  }

  boolean isWorthWaitingFor() {
    return isAvailable() && host.nanoTime() - waitsFromNanos >= 0;
  }

  void suspendWaits() {
    waitsFromNanos = host.nanoTime() + WITHOUT_WAITS_NANOS;
  }

  /** Returns a connection if the replica has applied a position. A failure makes it unavailable. */
  Optional<Checked> connectAt(Position wanted) {
    Optional<Checked> checked = Optional.empty();
    Connection connection = null;
    try {
      connection = pool.getConnection();
      log.keepSetUp(connection);
      checked = check(connection, wanted);
    } catch (SQLException failure) {
      // A pool that is merely full has no failed connection as the cause of its timeout.
      boolean isFull =
          connection == null
              && failure instanceof SQLTransientConnectionException
              && failure.getSQLState() == null
              && failure.getCause() == null;
      if (!isFull && !Thread.currentThread().isInterrupted()) {
        setFailed(failure);
      }
    } finally {
      if (connection != null && checked.isEmpty()) {
        release(connection);
      }
    }
    return checked;
  }

  private Optional<Checked> check(Connection connection, Position wanted) throws SQLException {

    Position recent = floor;
    Predicate<Position> suffices =
        position -> position.includes(wanted) && position.includes(recent);
    Optional<Position> applied = rememberedPosition(connection).filter(suffices);
    if (applied.isEmpty()) {
      applied = readPosition(connection).filter(suffices);
      // A transaction that began with the query would have a snapshot from before the position.
      if (!connection.getAutoCommit()) {
        connection.rollback();
      }
    }
    return applied.map(position -> new Checked(this, connection, position));
  }

  void release(Connection connection) {
    try {
      connection.close();
    } catch (SQLException failure) {
      setFailed(failure);
    }
  }

  /** Returns the applied position; empty if the server follows no primary, or has changed. */
  Optional<Position> readPosition(Connection connection) throws SQLException {
    long nanos = host.nanoTime();
    Standing standing;
    QueryTimeout timeout = QueryTimeout.on(connection);
    try (timeout) {
      standing = log.ofReplica(connection);
    }
    lock.lock();
    try {
      Remembered earlier =
          servers.put(
              connection.unwrap(Connection.class), new Remembered(standing.server(), nanos));
      positions.put(standing.server(), standing.applied());
      if (earlier == null || earlier.server.equals(standing.server())) {
        return standing.applied();
      }
      formerServers.add(earlier.server);
      if (formerServers.contains(standing.server())) {
        alternatesServers = true;
      }
    } finally {
      lock.unlock();
    }
    setUnavailable("one of its connections has moved to another server");
    return Optional.empty();
  }

  /** Returns whether a connection has come back to a server, which no restart explains. */
  boolean alternatesServers() {
    return alternatesServers;
  }

  private Optional<Position> rememberedPosition(Connection connection) throws SQLException {
    Connection physical = connection.unwrap(Connection.class);
    lock.lock();
    try {
      Remembered known = servers.get(physical);
      return known == null || host.nanoTime() - known.readNanos > REMEMBERED_NANOS
          ? Optional.empty()
          : positions.getOrDefault(known.server, Optional.empty());
    } finally {
      lock.unlock();
    }
  }
}
