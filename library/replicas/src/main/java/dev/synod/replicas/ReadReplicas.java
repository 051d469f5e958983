package dev.synod.replicas;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.host.Host;
import dev.synod.patterns.host.JvmHost;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Routes read-only transactions to the replicas that have reached a client's token. This class is
 * thread-safe. One thread for each replica measures its lag until {@link #close}.
 */
public final class ReadReplicas implements AutoCloseable {

  private static final System.Logger LOG = System.getLogger(ReadReplicas.class.getName());

  /** Null if all reads use the primary. */
  private final @Nullable ReadRouter router;

  private final Sessions sessions;
  private final DataSource dataSource;
  private final List<String> names;
  private final List<Replica> replicas = new ArrayList<>();
  private final List<ReplicaMonitor> monitors = new ArrayList<>();

  private ReadReplicas(DataSource primary, List<String> names) {
    this.router = null;
    this.sessions = new Sessions("");
    this.dataSource = primary;
    this.names = List.copyOf(names);
  }

  private ReadReplicas(Builder settings, Host host) throws SQLException {
    Primary primary = Primary.connect(settings.primary, settings.monitorPool, settings.inspected);
    names = List.copyOf(settings.replicas.keySet());
    settings.replicas.forEach((name, pool) -> {
      Replica replica = new Replica(name, pool, primary.log(), host);
      replicas.add(replica);
      monitors.add(
          new ReplicaMonitor(primary, replica, settings.consistency, settings.maxLag, host));
    });
    monitors.forEach(ReplicaMonitor::probe);
    router = new ReadRouter(primary, replicas, settings.consistency, settings.maxWait, host);
    sessions = router.sessions();
    dataSource = new RoutingDataSource(router);
    monitors.forEach(monitor -> host.startWatch("synod-replica-monitor", monitor::run));
    LOG.log(
        Level.INFO,
        """
        Reads on replicas keep {0} under these conditions, which Synod cannot check:
          - Each request of a client follows its previous response, and has its token.
          - The writes of a GET request happen in its own thread.
          - No cache answers the read, and no failover loses an acknowledged write.{1}\
        """,
        settings.consistency,
        router.isSequential()
            ? "\n"
                + "  - The reads of a request happen in its own thread, or the request is"
                + " asynchronous.\n"
                + "  - No replica shows a commit that still waits for a synchronous replica."
            : "");
  }

  /** Returns a builder for the replicas of a primary. */
  public static Builder of(DataSource primary) {
    return new Builder(Objects.requireNonNull(primary, "primary"));
  }

  /**
   * Returns an instance whose replicas are never available. It does not see the writes, so each
   * session gives its client a token that other instances serve from the primary.
   */
  @Internal
  public static ReadReplicas unused(DataSource primary, List<String> names) {
    return new ReadReplicas(primary, names);
  }

  /**
   * Returns the data source for all of the application's work. A connection chooses its server at
   * its first statement. It can use a replica if it is read-only, has auto-commit disabled, and was
   * obtained in a {@linkplain ReadSession#enter session}. Give Synod's stores the primary's pool.
   */
  public DataSource dataSource() {
    return dataSource;
  }

  /**
   * Begins the session of one request.
   *
   * @param token from the client's previous response; null if it has none. An invalid token costs
   *     at most one wait and one read from the primary.
   * @param listener receives each new token, and should put it into the response at once, because
   *     the headers can be sent at any time. It must not throw an exception.
   */
  public ReadSession session(@Nullable String token, Consumer<String> listener) {
    if (router == null) {
      boolean isUnknown = Token.UNKNOWN.write(sessions.database()).equals(token);
      return new ReadSession(
          sessions, Token.UNKNOWN, isUnknown ? Token.UNKNOWN : Token.NONE, listener);
    }
    Token parsed = Token.parse(token, sessions.database());
    return new ReadSession(sessions, parsed, parsed, listener);
  }

  /** Returns how many read-only transactions have taken a route. */
  public long reads(ReadRoute route) {
    return router == null ? 0 : router.reads(route).sum();
  }

  /** Returns the names of the replicas. */
  public List<String> names() {
    return names;
  }

  /** Returns whether a replica responds, follows the primary, and is within the maximum lag. */
  public boolean isAvailable(String name) {
    return replicas.stream().anyMatch(each -> each.name().equals(name) && each.isAvailable());
  }

  /** Returns the reasons, as logged, for which reads use the primary instead of a replica. */
  @Internal
  public List<String> warnings() {
    return Stream.concat(
            Optional.ofNullable(router).flatMap(ReadRouter::lateMarkWarning).stream(),
            replicas.stream().flatMap(each -> each.warning().stream()))
        .toList();
  }

  /** Stops the monitoring threads. The pools stay open. */
  @Override
  public void close() {
    monitors.forEach(ReplicaMonitor::stop);
  }

  /** The settings of {@link ReadReplicas}. Not thread-safe. */
  public static final class Builder {

    private static final Duration SHORTEST_MAX_LAG = Duration.ofMillis(100);
    private static final Duration LONGEST = Duration.ofHours(1);

    private final DataSource primary;
    private final Map<String, DataSource> replicas = new LinkedHashMap<>();
    private DataSource monitorPool;
    private DataSource inspected;
    private ReadConsistency consistency = ReadConsistency.READ_YOUR_WRITES;
    private Duration maxWait = Duration.ofMillis(200);
    private Duration maxLag = Duration.ofSeconds(10);

    private Builder(DataSource primary) {
      this.primary = primary;
      this.monitorPool = primary;
      this.inspected = primary;
    }

    /**
     * Adds a replica.
     *
     * @param name identifies the replica in logs and metrics
     * @param pool has the settings and the wrappers of the primary's pool, but is best read-only,
     *     and has a connection timeout of about one second, for which a read can wait when the
     *     replica dies
     */
    public Builder replica(String name, DataSource pool) {
      if (replicas.putIfAbsent(name, Objects.requireNonNull(pool, "pool")) != null) {
        throw new IllegalArgumentException("two replicas have the name '%s'".formatted(name));
      }
      return this;
    }

    /**
     * Sets a pool of one connection to the primary, through which the lag is measured. By default,
     * the primary's pool is used, and the replicas are skipped if it stays full for the maximum
     * lag.
     */
    public Builder monitorThrough(DataSource pool) {
      monitorPool = Objects.requireNonNull(pool, "pool");
      return this;
    }

    /**
     * Measures the lag through an unused copy of the primary's pool, and reads the settings of a
     * new connection there. The application may have changed those of the pool's own connections.
     */
    @Internal
    public Builder monitorThroughCopy(DataSource copy) {
      inspected = copy;
      return monitorThrough(copy);
    }

    /** Sets the guarantee. The default is read-your-writes. */
    public Builder consistency(ReadConsistency level) {
      consistency = Objects.requireNonNull(level, "level");
      return this;
    }

    /** Sets how long a read may wait for a replica, from 0 to 1 hour. The default is 200 ms. */
    public Builder maxWait(Duration wait) {
      maxWait = within("maximum wait", wait, Duration.ZERO);
      return this;
    }

    /** Sets the lag at which a replica is skipped, from 100 ms to 1 hour. The default is 10 s. */
    public Builder maxLag(Duration lag) {
      maxLag = within("maximum lag", lag, SHORTEST_MAX_LAG);
      return this;
    }

    private static Duration within(String setting, Duration value, Duration least) {
      if (value.compareTo(least) < 0 || value.compareTo(LONGEST) > 0) {
        throw new IllegalArgumentException(
            "the %s must be between %d ms and 1 hour, but is %s"
                .formatted(setting, least.toMillis(), value));
      }
      return value;
    }

    /**
     * Checks the servers, and starts to route. A replica that does not respond is skipped, and is
     * checked when it returns.
     *
     * @throws ReplicaSetupException if the servers cannot keep the guarantee
     * @throws SQLException if the primary's position cannot be read
     */
    public ReadReplicas open() throws SQLException {
      if (replicas.isEmpty()) {
        throw new IllegalStateException("no replica was added");
      }
      return new ReadReplicas(this, new JvmHost());
    }
  }
}
