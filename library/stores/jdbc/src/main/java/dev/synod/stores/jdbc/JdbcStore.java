package dev.synod.stores.jdbc;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.store.Capabilities;
import dev.synod.patterns.store.Capabilities.Durability;
import dev.synod.patterns.store.Capabilities.Replication;
import dev.synod.patterns.store.Capabilities.Revisions;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.JdbcTransactions;
import dev.synod.patterns.store.Limits;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.OrderedScan;
import dev.synod.patterns.store.Result;
import dev.synod.patterns.store.SeveralKeys;
import dev.synod.patterns.store.SeveralKeys.Answer;
import dev.synod.patterns.store.StoreException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A coordination store backed by a relational database, which runs operations in its own
 * transactions or in the caller's. Applications use the store for their database instead, such as
 * {@code PostgresStore}.
 */
@Internal
public final class JdbcStore
    implements CoordinationStore, OrderedScan, SeveralKeys, JdbcTransactions {

  private final Dialect dialect;
  private final Capabilities capabilities;
  private final Schema schema;
  private final AtomicBoolean closed;

  /**
   * Creates a store in the caller's transaction, which is neither committed nor rolled back here.
   */
  private final @Nullable Connection joined;

  /** Creates a store that has the given capabilities and uses its own transactions. */
  public JdbcStore(Dialect dialect, Capabilities capabilities) {
    this(dialect, capabilities, Schema.DEFAULT);
  }

  /**
   * Creates a store whose tables and routines are in the given schema.
   *
   * @param dialect a dialect whose connections come from {@link
   *     Schema#qualifying(javax.sql.DataSource)}
   */
  public JdbcStore(Dialect dialect, Capabilities capabilities, Schema schema) {
    this(dialect, capabilities, schema, new AtomicBoolean(), null);
  }

  private JdbcStore(
      Dialect dialect,
      Capabilities capabilities,
      Schema schema,
      AtomicBoolean closed,
      @Nullable Connection joined) {
    this.dialect = dialect;
    this.capabilities = capabilities;
    this.schema = schema;
    this.closed = closed;
    this.joined = joined;
  }

  /**
   * Creates a store that only reads, with the given queries. Its results can be stale or not yet
   * durable, so it reports the weakest guarantees.
   */
  public static JdbcStore forListing(Dialect dialect, Selection queries, Schema schema) {
    Capabilities weakest =
        new Capabilities(
            Replication.ASYNC_REPLICA, Revisions.CLOCK_SEEDED, Durability.MEMORY, Limits.STANDARD);
    return new JdbcStore(new ReadOnlyDialect(dialect, queries), weakest, schema);
  }

  /**
   * Returns a view of this store that reports the given capabilities. Closing either closes both.
   */
  public JdbcStore saying(Capabilities others) {
    return new JdbcStore(dialect, others, schema, closed, joined);
  }

  /**
   * Returns a view of this store that acknowledges writes before they are durable, and reports the
   * given weaker guarantees.
   */
  public JdbcStore unforced(Replication replication, Durability durability) {
    Capabilities less =
        new Capabilities(replication, capabilities.revisions(), durability, capabilities.limits());
    return new JdbcStore(dialect.unforced(), less, schema, closed, joined);
  }

  @Override
  public Capabilities capabilities() {
    return capabilities;
  }

  @Override
  public Result apply(Operation operation) {
    capabilities.limits().check(operation);
    return write(
        "apply an operation",
        c -> {
          Result result = dialect.apply(c, operation, joined != null);
          if (result instanceof Result.Refused refused) {
            durable(c, refused.entry());
          }
          return result;
        },
        Result.Unknown::new);
  }

  @Override
  public Answer applyAll(List<Operation> operations) {
    capabilities.limits().checkAll(operations);
    return write(
        "apply operations",
        c -> {
          Answer answer = dialect.applyAll(c, operations, joined != null);
          if (answer instanceof Answer.NoneApplied refused) {
            durable(c, refused.entry());
          }
          return answer;
        },
        Answer.Unknown::new);
  }

  /**
   * Runs an engine's own statements in a transaction of the store. As for an operation, a lost race
   * or an interrupt repeats them.
   */
  public <T> T run(Dialect.Action<T> action) throws SQLException {
    return attempts(() -> dialect.run(action));
  }

  private <T> T write(String what, Dialect.Action<T> action, Function<String, T> unknown) {
    try {
      return attempts(() -> joined == null ? dialect.run(action) : dialect.join(joined, action));
    } catch (SQLException failure) {
      StoreException meaning = dialect.errors().failed(what, failure);
      if (joined != null || !meaning.isTransient()) {
        throw meaning;
      }
      return unknown.apply(String.valueOf(meaning.getMessage()));
    }
  }

  @Override
  public Optional<Entry> read(String key) {
    capabilities.limits().checkKey(key);
    return read("read", c -> durable(c, dialect.selection(joined != null).read(c, key)));
  }

  @Override
  public List<Entry> byKey(String prefix, String after, int limit) {
    capabilities.limits().checkPrefix(prefix);
    capabilities.limits().checkPrefix(after);
    capabilities.limits().checkRows(limit);
    return read(
        "scan by key",
        c -> durable(c, dialect.selection(joined != null).byKey(c, prefix, after, limit)));
  }

  @Override
  public List<Entry> due(String prefix, int limit) {
    capabilities.limits().checkPrefix(prefix);
    capabilities.limits().checkRows(limit);
    return read(
        "scan for expired entries",
        c -> durable(c, dialect.selection(joined != null).due(c, prefix, limit)));
  }

  private Optional<Entry> durable(Connection connection, Optional<Entry> seen) throws SQLException {
    durable(connection, seen.map(List::of).orElse(List.of()));
    return seen;
  }

  private List<Entry> durable(Connection connection, List<Entry> seen) throws SQLException {
    dialect.makeDurable(connection, seen, joined != null);
    return seen;
  }

  private <T> T read(String what, Dialect.Action<T> action) {
    return answer(what, () -> joined == null ? dialect.read(action) : dialect.join(joined, action));
  }

  @Override
  public int cleanUp(int limit) {
    capabilities.limits().checkRows(limit);
    Dialect.Action<Integer> action = c -> dialect.cleanUp(c, limit, joined != null);
    return answer(
        "clean up", () -> joined == null ? dialect.run(action) : dialect.join(joined, action));
  }

  private <T> T answer(String what, Attempt<T> attempt) {
    try {
      return attempts(attempt);
    } catch (SQLException failure) {
      throw dialect.errors().failed(what, failure);
    }
  }

  private <T> T attempts(Attempt<T> attempt) throws SQLException {
    checkOpen();
    return attempt.repeat(dialect.errors(), joined != null);
  }

  @Override
  public CoordinationStore joining(Connection connection) {
    return joining(connection, Connection.TRANSACTION_READ_COMMITTED);
  }

  @Override
  public CoordinationStore joiningAtHigherIsolation(Connection connection) {
    return joining(connection, Connection.TRANSACTION_SERIALIZABLE);
  }

  private CoordinationStore joining(Connection connection, int highest) {
    checkOpen();
    Dialect inside;
    try {
      int lowest = Connection.TRANSACTION_READ_COMMITTED;
      // Reading the level costs a round trip.
      int isolation =
          highest > lowest && dialect.joinsAtAnyIsolation()
              ? lowest
              : connection.getTransactionIsolation();
      if (connection.getAutoCommit() || isolation < lowest || isolation > highest) {
        throw new IllegalArgumentException(
            ("Cannot join a connection with auto-commit %s and isolation level %d;"
                    + " the store requires auto-commit false and level %d%s")
                .formatted(
                    connection.getAutoCommit(),
                    isolation,
                    lowest,
                    highest > lowest ? " or higher" : ""));
      }
      inside =
          isolation == lowest ? dialect.inside(connection) : dialect.insideSnapshot(connection);
    } catch (SQLException failure) {
      throw dialect.errors().failed("join the transaction", failure);
    }
    return new JdbcStore(
        inside, capabilities, schema, new AtomicBoolean(), schema.qualifying(connection));
  }

  @Override
  public Optional<OrderedScan> orderedScan() {
    return Optional.of(this);
  }

  @Override
  public Optional<SeveralKeys> severalKeys() {
    return Optional.of(this);
  }

  @Override
  public Optional<JdbcTransactions> jdbcTransactions() {
    return joined == null ? Optional.of(this) : Optional.empty();
  }

  @Override
  public void close() {
    closed.set(true);
  }

  private void checkOpen() {
    if (closed.get()) {
      throw StoreException.closed();
    }
  }
}
