package dev.synod.stores.h2;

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
import dev.synod.stores.jdbc.JdbcStore;
import dev.synod.stores.jdbc.Schema;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;

/**
 * A coordination store backed by an embedded H2 database. See the package documentation for
 * guarantees and limits.
 */
public final class H2Store
    implements CoordinationStore, OrderedScan, SeveralKeys, JdbcTransactions {

  /** Longer than a commit on a slow disk, since the holder of a row blocks the others meanwhile. */
  private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(10);

  private final JdbcStore rows;
  private final Sessions sessions;

  private H2Store(JdbcStore rows, Sessions sessions) {
    this.rows = rows;
    this.sessions = sessions;
  }

  private static H2Store of(Sessions sessions, Durability durability, Schema schema) {
    Capabilities capabilities =
        new Capabilities(
            Replication.SINGLE_NODE, Revisions.CLOCK_SEEDED, durability, Limits.STANDARD);
    boolean forcing = durability == Durability.POWER_LOSS;
    boolean sharedFile = durability != Durability.MEMORY && sessions instanceof BorrowedSessions;
    Map<String, GroupSync> syncs = new ConcurrentHashMap<>();
    H2Dialect dialect =
        new H2Dialect(
            sessions,
            url -> syncs.computeIfAbsent(url, first -> new GroupSync(sessions::yieldToOthers)),
            forcing,
            sharedFile ? new H2Dialect.Known() : null);
    return new H2Store(new JdbcStore(dialect, capabilities, schema), sessions);
  }

  /**
   * Opens a database file, creating the file and its tables if necessary. Only one process can have
   * the file open at a time.
   *
   * @param file the database path, without the {@code .mv.db} extension that H2 adds; must not
   *     contain a semicolon
   * @param durability the failures that acknowledged operations must survive
   * @throws IllegalArgumentException if the path contains a semicolon, the durability is {@code
   *     MEMORY}, or the H2 version is 2.5, which loses commits
   * @throws StoreException if the file cannot be opened
   */
  public static H2Store open(Path file, Durability durability) {
    String path = file.toAbsolutePath().toString();
    if (path.contains(";")) {
      throw new IllegalArgumentException(
          "The database path must not contain a semicolon: '" + path + "'");
    }
    if (durability == Durability.MEMORY) {
      throw new IllegalArgumentException(
          "Durability MEMORY is not valid for a database file; use PROCESS_CRASH or POWER_LOSS");
    }
    // "async" because an interrupt closes the channels that H2 takes otherwise, and with them the
    // database, for everybody.
    String url =
        "jdbc:h2:async:"
            + path
            + ";WRITE_DELAY=0;DB_CLOSE_ON_EXIT=FALSE;LOCK_TIMEOUT="
            + LOCK_TIMEOUT.toMillis();
    OwnSession sessions = new OwnSession(url);
    try {
      sessions.run(H2Schema::checkVersion);
      sessions.run(H2Schema::create);
    } catch (SQLException failure) {
      sessions.close();
      throw H2Dialect.ERRORS.failed("open " + path, failure);
    } catch (IllegalArgumentException unsupported) {
      sessions.close();
      throw unsupported;
    }
    return of(sessions, durability, Schema.DEFAULT);
  }

  /**
   * Creates the schema and the tables in the application's database, if they do not exist.
   *
   * @throws StoreException if they cannot be created
   */
  public static void createSchema(DataSource connections, Schema schema) {
    try {
      new BorrowedSessions(schema.qualifying(connections))
          .run(connection -> H2Schema.create(connection, schema));
    } catch (SQLException failure) {
      throw H2Dialect.ERRORS.failed("create the tables", failure);
    }
  }

  /**
   * Opens a store in the application's database. The tables must already exist; see {@link
   * #createSchema}. H2 does not always survive a crash while multiple connections are writing; see
   * the package documentation.
   *
   * @param connections the data source; for {@code POWER_LOSS}, its user must be an administrator
   *     in order to run {@code CHECKPOINT SYNC}
   * @param durability the failures that acknowledged operations must survive
   * @throws IllegalArgumentException if the database version, its settings or the user's privileges
   *     cannot provide this durability
   * @throws StoreException if the tables are missing or the database does not respond
   */
  public static H2Store over(DataSource connections, Durability durability) {
    return over(connections, durability, Schema.DEFAULT);
  }

  /**
   * Opens a store in the given schema of the application's database.
   *
   * @see #over(DataSource, Durability)
   */
  public static H2Store over(DataSource database, Durability durability, Schema schema) {
    DataSource connections = schema.qualifying(database);
    try {
      H2Schema.check(connections, durability);
    } catch (SQLException failure) {
      throw H2Dialect.ERRORS.failed("check its settings and tables", failure);
    }
    return of(new BorrowedSessions(connections), durability, schema);
  }

  /** {@inheritDoc} The durability of the returned store is at most {@code PROCESS_CRASH}. */
  @Override
  public H2Store unforced() {
    Durability kept = capabilities().durability();
    return new H2Store(
        rows.unforced(
            Replication.SINGLE_NODE,
            kept == Durability.POWER_LOSS ? Durability.PROCESS_CRASH : kept),
        sessions);
  }

  @Override
  public Capabilities capabilities() {
    return rows.capabilities();
  }

  @Override
  public Result apply(Operation operation) {
    return rows.apply(operation);
  }

  @Override
  public Answer applyAll(List<Operation> operations) {
    return rows.applyAll(operations);
  }

  @Override
  public Optional<Entry> read(String key) {
    return rows.read(key);
  }

  @Override
  public List<Entry> byKey(String prefix, String after, int limit) {
    return rows.byKey(prefix, after, limit);
  }

  @Override
  public List<Entry> due(String prefix, int limit) {
    return rows.due(prefix, limit);
  }

  @Override
  public int cleanUp(int limit) {
    return rows.cleanUp(limit);
  }

  @Override
  public CoordinationStore joining(Connection connection) {
    return rows.joining(connection);
  }

  @Override
  public CoordinationStore joiningAtHigherIsolation(Connection connection) {
    return rows.joiningAtHigherIsolation(connection);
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
    return Optional.of(this);
  }

  @Override
  public void close() {
    rows.close();
    sessions.close();
  }
}
