package dev.synod.stores.mariadb;

import dev.synod.patterns.host.SimulationHook;
import dev.synod.patterns.jdbc.CallTimeout;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.Result;
import dev.synod.patterns.store.SeveralKeys.Answer;
import dev.synod.patterns.store.StoreException;
import dev.synod.stores.jdbc.Dialect;
import dev.synod.stores.jdbc.Dialect.Action;
import dev.synod.stores.jdbc.DurableEntries;
import dev.synod.stores.jdbc.Errors;
import dev.synod.stores.jdbc.Row;
import dev.synod.stores.jdbc.Selection;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * The procedures of the schema.
 *
 * @param connections to the primary, with auto-commit on
 * @param replicated whether commits wait for a replica
 * @param flushed the entries known to be on disk; null if visible commits need no flush
 * @param inSnapshot whether it runs in a caller's transaction above READ COMMITTED
 * @param timeout the timeout of a call
 */
record MariadbDialect(
    DataSource connections,
    boolean replicated,
    @Nullable DurableEntries flushed,
    boolean inSnapshot,
    CallTimeout timeout)
    implements Dialect {

  private static final int LOCK_WAIT_TIMEOUT = 1205;
  private static final int DEADLOCK = 1213;
  static final int READ_ONLY_TRANSACTION = 1792;
  static final int READ_ONLY_SERVER = 1290;

  /** The error code for too many connections. Its SQL state is the same as for missing rights. */
  private static final int TOO_MANY_USER_CONNECTIONS = 1203;

  /**
   * The error code for a user's hourly resource limit. Its SQL state is the same as for missing
   * rights.
   */
  private static final int USER_LIMIT_REACHED = 1226;

  /** Each attempt costs a round trip, or a wait for a lock until the server's timeout. */
  static final Errors ERRORS =
      new Errors("MariaDB", 10, MariadbDialect::isLostRace, MariadbDialect::isPermanent);

  /** The server's clock at the start of the statement, whatever the time zone of the session. */
  static final String NOW = "timestampdiff(microsecond, '1970-01-01', utc_timestamp(6))";

  private static final int SEVERAL_ROWS = 1242;
  private static final int RAISED_BY_DRIVER = -1;

  /**
   * If a server crashes while commits wait for the replica, they are visible after the restart, but
   * perhaps not on the replica. So each session waits for the replica once before its first answer:
   * the replica then has all that is before that in the binary log. No session outlives a crash,
   * and what is committed later is visible only when the replica has it.
   *
   * <p>The expression is the value if the session has waited, and otherwise the error {@link
   * #SEVERAL_ROWS}.
   */
  private static final String WHEN_REPLICATED =
      "if(@synod_replicated, %s, (select 1 union select 2))";

  private static final Selection SELECTION = selection("true");
  private static final Selection REPLICATED_SELECTION = selection(WHEN_REPLICATED.formatted(true));

  private static final String FORGET = "call synod_forget(?, ?)";

  /**
   * A minimal write, which makes the commit wait for the replica. Raising the floor is always safe.
   */
  private static final String CONFIRM = "update synod_floor set revision = revision + 1";

  static final String COMMIT = "commit and no chain";
  private static final String ROLLBACK = "rollback and no chain";

  MariadbDialect(DataSource connections, boolean replicated) {
    this(connections, replicated, null, false, CallTimeout.NONE);
  }

  @Override
  public MariadbDialect insideSnapshot(Connection joined) {
    return new MariadbDialect(connections, replicated, flushed, true, timeout);
  }

  @Override
  public Errors errors() {
    return ERRORS;
  }

  private static boolean isLostRace(SQLException failure) {
    return failure.getErrorCode() == DEADLOCK || failure.getErrorCode() == LOCK_WAIT_TIMEOUT;
  }

  /**
   * Whether an error means a wrong schema or missing rights. MariaDB Connector/J also gives state
   * 42000 to errors of its own, such as a closed connection, and a pool's timeout repeats the state
   * of its cause.
   */
  private static boolean isPermanent(SQLException failure) {
    if (failure instanceof SQLTransientConnectionException
        && failure.getErrorCode() == 0
        && failure.getCause() instanceof SQLException cause) {
      return isPermanent(cause);
    }
    String state = failure.getSQLState();
    return state != null
        && !(state.equals("42000") && failure.getErrorCode() == RAISED_BY_DRIVER)
        && (state.startsWith("42") || state.startsWith("28") || state.startsWith("3D"))
        && failure.getErrorCode() != TOO_MANY_USER_CONNECTIONS
        && failure.getErrorCode() != USER_LIMIT_REACHED;
  }

  /**
   * Without auto-commit the connection may have an open transaction, which this store would commit.
   */
  @Override
  public <T> T run(Action<T> action) throws SQLException {
    try (Connection connection = connections.getConnection()) {
      if (!connection.getAutoCommit()) {
        throw new StoreException(
            "The data source returned a connection with auto-commit off; the store requires"
                + " auto-commit",
            false,
            null);
      }
      CallTimeout.Limit limit = timeout.limitOwn(connection);
      try (limit) {
        return confirmed(connection, action);
      }
    }
  }

  /** Returns a store's timeout. Zero stands for that of the connection, or else the default. */
  static CallTimeout timeout(Duration asked, DataSource connections) {
    if (!asked.isZero()) {
      return new CallTimeout(asked);
    }
    try (Connection connection = connections.getConnection()) {
      int millis = connection.getNetworkTimeout();
      return millis == 0 ? CallTimeout.DEFAULT : new CallTimeout(Duration.ofMillis(millis));
    } catch (SQLException failure) {
      throw ERRORS.failed("check its settings and tables", failure);
    }
  }

  private static <T> T confirmed(Connection connection, Action<T> action) throws SQLException {
    try {
      return action.run(connection);
    } catch (SQLException failure) {
      if (failure.getErrorCode() != SEVERAL_ROWS) {
        throw failure;
      }
    }
    execute(connection, CONFIRM);
    execute(connection, "set @synod_replicated = true");
    return action.run(connection);
  }

  /** The commit of the caller waits for the replica if the transaction has written anything. */
  @Override
  public <T> T join(Connection joined, Action<T> action) throws SQLException {
    return timeout.joined(
        joined,
        limited -> {
          T answer = action.run(limited);
          if (replicated && !(answer instanceof Result.Applied)) {
            LogFlush.atCommit(limited, "@synod_replicated is null");
          }
          return answer;
        });
  }

  @Override
  public void makeDurable(Connection connection, List<Entry> seen, boolean joined)
      throws SQLException {
    if (flushed == null || flushed.containsAll(seen)) {
      return;
    }
    try {
      flush(connection, joined);
    } catch (SQLException failure) {
      if (failure.getErrorCode() == READ_ONLY_SERVER) {
        // Setting read_only waits for the commits that are in progress.
        return;
      }
      // MySQL's driver rejects a write on a read-only connection without an error code.
      if (!joined
          || !(failure.getErrorCode() == READ_ONLY_TRANSACTION || connection.isReadOnly())) {
        throw failure;
      }
      // Only the statement has failed, so the caller's transaction continues.
      run(own -> {
        LogFlush.checkSameServer(own, connection);
        makeDurable(own, seen, false);
        return true;
      });
    }
    remember(seen, joined);
  }

  private static void flush(Connection connection, boolean within) throws SQLException {
    if (within) {
      LogFlush.atCommit(connection, "true");
    } else {
      LogFlush.now(connection);
    }
  }

  /** An open transaction has flushed nothing yet, and may still roll back. */
  private void remember(List<Entry> entries, boolean within) {
    if (flushed != null && !within) {
      flushed.addAll(entries);
    }
  }

  @Override
  public Selection selection(boolean joined) {
    return replicated && !joined ? REPLICATED_SELECTION : SELECTION;
  }

  private static Selection selection(String condition) {
    return new Selection(
        "select " + NOW + " as now_micros, e.* from synod_entry e where " + condition, NOW);
  }

  @Override
  public Result apply(Connection connection, Operation operation, boolean joined)
      throws SQLException {
    return apply(connection, operation, joined, replicated && !joined);
  }

  /**
   * Applies an operation.
   *
   * @param within whether a transaction is under way
   * @param checking whether the session must have waited for a replica
   */
  private Result apply(Connection connection, Operation operation, boolean within, boolean checking)
      throws SQLException {
    if (inSnapshot) {
      CurrentRow.expose(connection, utf8(operation.key()));
    }
    String last = checking ? WHEN_REPLICATED.formatted(within) : String.valueOf(within);
    String sql = "call synod_apply(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, " + last + ")";
    // An earlier attempt may still wait for the disk, or an administrator may have canceled its
    // wait for the replica. A simulation causes neither, and must not store a random tag.
    boolean retriesWait = (flushed != null || replicated) && SimulationHook.current() == null;
    ApplyCall call = ApplyCall.of(operation, retriesWait);
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      call.bind(statement);
      try (ResultSet answer = statement.executeQuery()) {
        answer.next();
        Optional<Row> row = Row.ifPresent(answer);
        if (!answer.getBoolean("is_applied")) {
          return new Result.Refused(row.map(Row::entry));
        }
        if (retriesWait && !call.hasWritten(row.orElseThrow())) {
          flush(connection, within);
        }
        Entry entry = row.orElseThrow().entry();
        remember(List.of(entry), within);
        return new Result.Applied(entry);
      }
    }
  }

  @Override
  public Answer applyAll(Connection connection, List<Operation> operations, boolean joined)
      throws SQLException {
    if (joined) {
      Savepoint before = connection.setSavepoint();
      Answer answer = applyInOrder(connection, operations, false);
      if (answer instanceof Answer.NoneApplied) {
        connection.rollback(before);
      }
      return answer;
    }
    execute(connection, "set transaction isolation level read committed");
    execute(connection, "start transaction read write");
    try {
      Answer answer = applyInOrder(connection, operations, replicated);
      execute(connection, answer instanceof Answer.AllApplied ? COMMIT : ROLLBACK);
      if (answer instanceof Answer.AllApplied(List<Entry> entries)) {
        remember(entries, false);
      }
      return answer;
    } catch (SQLException failure) {
      rollBackAfter(connection, failure);
      throw failure;
    }
  }

  /** In the order of keys, to avoid deadlocks. */
  private Answer applyInOrder(Connection connection, List<Operation> operations, boolean checking)
      throws SQLException {
    List<Integer> order = new ArrayList<>(IntStream.range(0, operations.size()).boxed().toList());
    order.sort(Comparator.comparing(index -> utf8(operations.get(index).key()), Arrays::compare));
    Entry[] entries = new Entry[operations.size()];
    Answer.@Nullable NoneApplied first = null;
    for (int index : order) {
      if (first != null && first.index() < index) {
        continue;
      }
      switch (apply(connection, operations.get(index), true, checking)) {
        case Result.Applied(Entry entry) -> entries[index] = entry;
        case Result.Refused(Optional<Entry> entry) -> first = new Answer.NoneApplied(index, entry);
        case Result.Unknown(String reason) -> throw new SQLException(reason);
      }
    }
    return first != null ? first : new Answer.AllApplied(Arrays.asList(entries));
  }

  static void rollBackAfter(Connection connection, SQLException failure) {
    try {
      execute(connection, ROLLBACK);
    } catch (SQLException another) {
      failure.addSuppressed(another);
    }
  }

  static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  @Override
  public int cleanUp(Connection connection, int limit, boolean joined) throws SQLException {
    try (PreparedStatement call = connection.prepareStatement(FORGET)) {
      call.setInt(1, limit);
      call.setBoolean(2, joined);
      try (ResultSet answer = call.executeQuery()) {
        answer.next();
        return answer.getInt("forgotten");
      }
    }
  }

  private static byte[] utf8(String key) {
    return key.getBytes(StandardCharsets.UTF_8);
  }
}
