package dev.synod.patterns.store;

import java.sql.Connection;

/** Lets a store in a relational database take part in the caller's transaction. */
public interface JdbcTransactions {

  /**
   * Returns a view of the store whose changes are committed or rolled back with the caller's
   * transaction. The view never commits, rolls back or closes the connection. Other clients see the
   * changes only after the commit, and some stores send no notifications for them. Act on a result
   * only after the commit has returned, even if it is a rejection or a read: the commit also makes
   * the returned entries durable.
   *
   * <p>Database failures are thrown as {@link StoreException} rather than returned as {@link
   * Result.Unknown}, and the caller must then roll back. The isolation level must be READ
   * COMMITTED. Other operations on the same key block until the transaction completes, so keep it
   * short.
   *
   * @param connection a connection to the store's database with auto-commit disabled, used by one
   *     thread at a time
   * @throws IllegalArgumentException if auto-commit is enabled or the isolation level is not READ
   *     COMMITTED
   * @throws StoreException if the connection fails
   */
  CoordinationStore joining(Connection connection);

  /**
   * Returns a view of the store in the caller's transaction, accepting REPEATABLE READ and
   * SERIALIZABLE in addition to the level that {@link #joining} requires. At these levels, reads
   * and rejected operations can see the transaction's snapshot, and writing an entry that has
   * changed since the snapshot can cause a serialization failure.
   *
   * <p>Do not use this view for locks. If an entry is deleted after the snapshot, the revision of a
   * new entry is higher only if the server's clock has not moved backward.
   *
   * @throws IllegalArgumentException if auto-commit is enabled or the store does not support the
   *     isolation level
   */
  default CoordinationStore joiningAtHigherIsolation(Connection connection) {
    return joining(connection);
  }
}
