package dev.synod.patterns.queue;

import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.StoreException;
import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The states of the recurring tasks, stored next to the task table. Each call is one transaction
 * that the server runs without waiting for the client, so a process that pauses holds no lock.
 */
public interface ScheduleTable {
  /** The maximum size of a state. */
  int MAX_STATE_BYTES = 16_000;

  /**
   * The stored state of a schedule.
   *
   * @param name a valid queue name
   * @param revision positive, and greater than all earlier revisions of the name, even after a
   *     deletion
   * @param state opaque to the store
   */
  record Entry(String name, long revision, Bytes state) {}

  /**
   * All schedules.
   *
   * @param now the time of the database's clock
   * @param entries by ascending name
   */
  record Snapshot(Instant now, List<Entry> entries) {
    public Snapshot {
      entries = List.copyOf(entries);
    }
  }

  /** Reads all schedules. */
  Snapshot read();

  /**
   * Reads all schedules in order to change one. In a caller's transaction, this locks that
   * schedule, and returns its current state even if it is newer than the snapshot, or throws.
   */
  default Snapshot readForUpdate(String name) {
    return read();
  }

  /**
   * Returns a view whose calls run in the connection's transaction, as {@link TaskStore#add} does.
   * Call {@link #readForUpdate} before a change. Other writers of that schedule then wait until the
   * transaction ends.
   */
  default ScheduleTable in(Connection transaction) {
    throw new StoreException(
        getClass().getName() + " cannot change a schedule in a transaction; change it outside one",
        false,
        null);
  }

  /**
   * Replaces a state and adds a task, atomically. A task whose ID is already stored is left out.
   *
   * @param revision the revision that was read, or 0 if the name had no entry
   * @return false if the revision has changed, in which case nothing is changed
   */
  boolean replace(String name, long revision, Bytes state, Optional<NewTask> task);

  /** Deletes a state, and returns false if it no longer has the given revision. */
  boolean delete(String name, long revision);
}
