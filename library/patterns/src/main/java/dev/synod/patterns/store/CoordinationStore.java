package dev.synod.patterns.store;

import java.util.Optional;

/**
 * A small linearizable store of entries with leases. All patterns that keep state use it. The
 * package description is its contract.
 *
 * <p>Thread-safe. Calls never wait for a lease; each takes one round trip.
 */
public interface CoordinationStore extends AutoCloseable {

  /** Returns what this store guarantees beyond the contract, without a call to the engine. */
  Capabilities capabilities();

  /**
   * Tests a guard and changes one entry, in one atomic step and one round trip.
   *
   * @return {@link Result.Unknown} for every transient failure, instead of an exception
   * @throws IllegalArgumentException if the operation is beyond the store's limits; nothing was
   *     sent
   * @throws StoreException if the store is closed or not set up; nothing was changed
   */
  Result apply(Operation operation);

  /**
   * Reads one entry, tombstones included, in one round trip. Linearizable where {@link #apply} is.
   *
   * @return empty if there is no entry
   * @throws IllegalArgumentException if the key is beyond the store's limits; nothing was sent
   * @throws StoreException if the store did not answer
   */
  Optional<Entry> read(String key);

  /**
   * Deletes entries that were released, or whose lease ended, longer ago than their retention.
   * Revisions of their keys still increase afterwards.
   *
   * @param limit the maximum number of entries to delete, 1 to {@link Limits#rows}
   * @return the number of deleted entries; 0 if the engine expires entries by itself
   * @throws IllegalArgumentException for another limit
   * @throws StoreException if the store did not answer; some entries may have been deleted
   */
  int cleanUp(int limit);

  /**
   * Returns the same store with weaker durability: it may answer before an operation is on disk or
   * on a replica, so that a server failure can lose its last operations. Operations on this store
   * are not affected. It is meant for locks that only avoid duplicate work, and for releases.
   * Closing one closes both.
   *
   * @return this store, if its engine does not support that
   */
  default CoordinationStore unforced() {
    return this;
  }

  /** Scans by key, if the store has them; every store with ordered scans does. */
  default Optional<KeyScan> keyScan() {
    return orderedScan().map(scan -> scan);
  }

  /** Ordered scans, if the store has them. */
  default Optional<OrderedScan> orderedScan() {
    return Optional.empty();
  }

  /** Operations on several keys at once, if the store has them. */
  default Optional<SeveralKeys> severalKeys() {
    return Optional.empty();
  }

  /** Change notifications, if the store has them. */
  default Optional<Watch> watch() {
    return Optional.empty();
  }

  /** Work inside the caller's JDBC transaction, if the store can join it. */
  default Optional<JdbcTransactions> jdbcTransactions() {
    return Optional.empty();
  }

  /**
   * Closes the resources that the store has opened, but not those that it was given. Later calls
   * throw {@link StoreException}. Leases continue. Idempotent.
   */
  @Override
  void close();
}
