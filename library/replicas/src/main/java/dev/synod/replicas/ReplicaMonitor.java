package dev.synod.replicas;

import dev.synod.patterns.host.Host;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Measures the lag of one replica, and checks its set-up. One thread uses an instance at a time.
 */
final class ReplicaMonitor {

  private static final Duration LONGEST_INTERVAL = Duration.ofMillis(500);
  private static final int PROBES_PER_MAX_LAG = 4;

  /** Enough transactions at once to make a pooler open a connection to a second server. */
  private static final int POOLER_CONNECTIONS = 4;

  private static final String OVER_SEVERAL_SERVERS =
      "sends the transactions of one connection to several servers, as a pooler in transaction mode"
          + " does. Give each standby an address or a database name of its own in the pooler, and"
          + " list each as a replica.";

  private final Primary primary;
  private final Replica replica;
  private final ReadConsistency level;
  private final Duration maxLag;
  private final Host host;
  private final Host.Signal stop;

  /** The recent positions of the primary, the oldest first. */
  private final List<Sample> samples = new ArrayList<>();

  private boolean isSetupChecked;
  private boolean lackedPosition;

  private record Sample(Position position, long nanos) {}

  ReplicaMonitor(
      Primary primary, Replica replica, ReadConsistency level, Duration maxLag, Host host) {
    this.primary = primary;
    this.replica = replica;
    this.level = level;
    this.maxLag = maxLag;
    this.host = host;
    this.stop = host.signal();
  }

  /** Probes the replica until {@link #stop}. */
  void run() {
    long interval = Math.min(LONGEST_INTERVAL.toNanos(), maxLag.toNanos() / PROBES_PER_MAX_LAG);
    try {
      while (!stop.awaitUntil(host.nanoTime() + interval)) {
        try {
          probe();
        } catch (RuntimeException failure) {
          replica.setUnavailable("its check has failed: " + failure.getMessage());
        }
      }
    } catch (InterruptedException closed) {
      replica.setUnavailable("its monitor was interrupted");
    }
  }

  void stop() {
    stop.raise();
  }

  /**
   * Makes the replica available for as long as its data is at most the maximum lag old.
   *
   * @throws ReplicaSetupException if the replica cannot keep the guarantee
   */
  void probe() {
    long nanos = host.nanoTime();
    samples.removeIf(sample -> nanos - sample.nanos > maxLag.toNanos());
    primary.trySample().ifPresent(position -> samples.add(new Sample(position, nanos)));
    try {
      if (!isSetupChecked) {
        checkSetup();
        isSetupChecked = true;
      }
      if (replica.alternatesServers()) {
        throw refusal(OVER_SEVERAL_SERVERS);
      }
      Optional<Position> applied;
      try (Connection connection = replica.pool().getConnection()) {
        connection.setAutoCommit(true);
        applied = replica.readPosition(connection);
      }
      // A server that begins to stream may have been restarted or replaced.
      if (applied.isPresent() && lackedPosition) {
        checkSetup();
      }
      lackedPosition = applied.isEmpty();
      applied.ifPresentOrElse(
          this::compare,
          () ->
              replica.setUnavailable(
                  "it does not stream from a primary, or its connection was left with a role that"
                      + " hides the timeline; reset that role, and commit, before the connection is"
                      + " closed"));
    } catch (SQLException failure) {
      isSetupChecked = false;
      replica.setFailed(failure);
      // These classes are rejected credentials and an unknown database.
      if (String.valueOf(failure.getSQLState()).matches("(28|3D|42).*")) {
        throw refusal("rejects the check: " + failure.getMessage());
      }
    }
  }

  private void compare(Position applied) {
    if (!samples.isEmpty() && applied.isUnrelatedTo(samples.getLast().position)) {
      replica.setUnavailable("it follows another timeline or server than the primary");
      return;
    }
    samples.reversed().stream()
        .filter(sample -> applied.includes(sample.position))
        .findFirst()
        .ifPresentOrElse(
            sample -> replica.setAvailable(sample.position, sample.nanos + maxLag.toNanos()),
            () ->
                replica.setUnavailable(
                    "it is not known to be within %d ms of the primary"
                        .formatted(maxLag.toMillis())));
  }

  private void checkSetup() throws SQLException {
    ReplicationLog log = primary.log();
    try (Connection connection = replica.pool().getConnection();
        QueryTimeout limited = QueryTimeout.on(connection)) {
      limited.connection().setAutoCommit(true);
      if (!Primary.identify(log, connection).equals(primary.database())) {
        throw refusal(
            "has another database or search path than the primary. Correct its URL, which needs"
                + " the same parameters.");
      }
      Optional<String> fault = log.faultOfReplica(connection, level);
      if (fault.isPresent()) {
        throw refusal(fault.get());
      }
    }
    for (int count = POOLER_CONNECTIONS; count > 1; count /= 2) {
      try {
        checkPooler(count);
        return;
      } catch (SQLException smallPool) {
        // The pool or the pooler has fewer free connections. The probe reveals any other failure.
      }
    }
  }

  private void checkPooler(int count) throws SQLException {
    List<Connection> connections = new ArrayList<>();
    try {
      while (connections.size() < count) {
        connections.add(replica.pool().getConnection());
      }
      if (!serversOf(connections).equals(serversOf(connections.reversed()).reversed())
          || !serversOf(connections).equals(serversOf(connections))) {
        throw refusal(OVER_SEVERAL_SERVERS);
      }
    } finally {
      connections.forEach(replica::release);
    }
  }

  /** Returns the server of a transaction on each connection, with all transactions open at once. */
  private List<String> serversOf(List<Connection> connections) throws SQLException {
    List<String> servers = new ArrayList<>();
    for (Connection connection : connections) {
      primary.log().keepSetUp(connection);
      connection.setAutoCommit(false);
      try (QueryTimeout limited = QueryTimeout.on(connection)) {
        servers.add(primary.log().ofReplica(limited.connection()).server());
      }
    }
    for (Connection connection : connections) {
      connection.rollback();
    }
    return servers;
  }

  private ReplicaSetupException refusal(String fault) {
    return new ReplicaSetupException("Replica '%s' %s".formatted(replica.name(), fault));
  }
}
