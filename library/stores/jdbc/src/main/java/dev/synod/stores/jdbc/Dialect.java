package dev.synod.stores.jdbc;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.Result;
import dev.synod.patterns.store.SeveralKeys.Answer;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * The database-specific part of a {@link JdbcStore}: statements, transactions and error codes.
 *
 * <p>An operation runs either on a connection from {@link #run}, or on a {@code joined} connection.
 * The caller owns the transaction of a joined connection, so the dialect must not commit it or roll
 * it back.
 */
@Internal
public interface Dialect {

  /** An action that uses a connection. */
  interface Action<T> {
    T run(Connection connection) throws SQLException;
  }

  /** Returns the classifier for the database's errors. */
  Errors errors();

  /** Runs an action in a new transaction, on one of the store's connections. */
  <T> T run(Action<T> action) throws SQLException;

  /** Runs a read-only action, which returns only data that {@link #run} has made durable. */
  default <T> T read(Action<T> action) throws SQLException {
    return run(action);
  }

  /** Runs an action in the caller's transaction. */
  default <T> T join(Connection joined, Action<T> action) throws SQLException {
    return action.run(joined);
  }

  /** Returns the dialect for operations in the caller's transaction. */
  default Dialect inside(Connection joined) throws SQLException {
    return this;
  }

  /**
   * Returns whether {@link #inside} supports every isolation level, so that the caller's level does
   * not need to be read.
   */
  default boolean joinsAtAnyIsolation() {
    return false;
  }

  /**
   * Returns the dialect for operations in a caller's REPEATABLE READ or SERIALIZABLE transaction.
   */
  default Dialect insideSnapshot(Connection joined) throws SQLException {
    return inside(joined);
  }

  /** Returns the queries that select entries, in either the caller's or the store's transaction. */
  Selection selection(boolean joined);

  /**
   * Makes the entries of a read, scan or rejection durable: before this method returns, or in a
   * joined transaction before its commit returns. The default suits an engine that flushes a commit
   * before it shows it.
   */
  default void makeDurable(Connection connection, List<Entry> seen, boolean joined)
      throws SQLException {}

  /**
   * Applies an operation. Never returns {@link Result.Unknown}. If an earlier attempt has applied
   * the operation, this method makes that write as durable as one of its own.
   */
  Result apply(Connection connection, Operation operation, boolean joined) throws SQLException;

  /** Applies the operations atomically. Never returns {@link Answer.Unknown}. */
  Answer applyAll(Connection connection, List<Operation> operations, boolean joined)
      throws SQLException;

  /** Deletes entries whose retention period has expired, and returns the number deleted. */
  int cleanUp(Connection connection, int limit, boolean joined) throws SQLException;

  /**
   * Returns a variant of this dialect that acknowledges writes before they are durable.
   *
   * @see dev.synod.patterns.store.CoordinationStore#unforced
   */
  default Dialect unforced() {
    return this;
  }
}
