package dev.synod.stores.mariadb;

import static dev.synod.stores.mariadb.MariadbDialect.READ_ONLY_SERVER;
import static dev.synod.stores.mariadb.MariadbDialect.READ_ONLY_TRANSACTION;
import static dev.synod.stores.mariadb.MariadbTasks.TABLE;

import dev.synod.patterns.queue.Lane;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.StoredTask;
import dev.synod.stores.jdbc.Sql;
import dev.synod.stores.jdbc.TaskTable;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * The statements that find a task by its ID, which is the key of {@code synod_task_payload}.
 *
 * @param current the prefix of statements that must act on rows that are newer than the snapshot
 */
record TasksById(String current) {
  private static final int ACCESS_DENIED = 1142;

  private static final String BY_ID = "from synod_task_payload where queue = ? and task_id = ?";

  /** See {@link CurrentRow} for the technique. */
  private static final String TOUCH =
      "insert into synod_task_payload (queue, task_id, seq, payload) values (?, ?, -1, x'')"
          + " on duplicate key update duplicates = duplicates + 1";

  /** A row of this session. No queue has an empty name. */
  private static final String TOUCH_OWN =
      TOUCH.replace("?, ?", "x'', cast(connection_id() as binary)");

  private static final String DELETE_OWN =
      "delete from synod_task_payload where queue = x'' and task_id = cast(connection_id() as"
          + " binary)";

  boolean cancel(Connection session, String queue, String id) throws SQLException {
    Optional<Long> sequence = sequence(session, queue, id);
    if (sequence.isEmpty() && hasSnapshot(session) && isValid(queue, id)) {
      sequence = currentSequence(session, queue, id);
    }
    return sequence.isPresent()
        && Sql.update(session, current + TABLE.cancellation(), sequence.get()) > 0;
  }

  /** Reads a task in the caller's transaction. */
  Optional<StoredTask> find(Connection session, String queue, String id) throws SQLException {
    Optional<Long> sequence = sequence(session, queue, id);
    if (sequence.isEmpty()) {
      return Optional.empty();
    }
    List<StoredTask> found = TABLE.select(session, "where seq = ?", sequence.get());
    if (found.isEmpty() && hasSnapshot(session)) {
      // A duplicate has made the ID visible. Only a locking read sees the task's other row.
      String sql = current + TABLE.selection("where seq = ? lock in share mode");
      found = Sql.query(session, sql, TaskTable::stored, sequence.get());
    }
    return found.stream().findFirst();
  }

  /** Reads a task with one statement. */
  static Optional<StoredTask> findCommitted(Connection session, String queue, String id)
      throws SQLException {
    return TABLE.select(session, "where seq = (select seq " + BY_ID + ")", queue, id).stream()
        .findFirst();
  }

  /** Reads the lane of a task with one statement. */
  static Optional<Lane> laneOf(Connection session, boolean upgraded, String queue, String id)
      throws SQLException {
    return TaskTable.laneOf(session, upgraded, "where seq = (select seq " + BY_ID + ")", queue, id);
  }

  /** Makes the transaction's commit flush the redo log, and wait for a semisynchronous replica. */
  boolean write(Connection session) throws SQLException {
    if (session.isReadOnly()) {
      return false;
    }
    try {
      Sql.update(session, current + TOUCH_OWN);
      return Sql.update(session, current + DELETE_OWN) > 0;
    } catch (SQLException failure) {
      return switch (failure.getErrorCode()) {
        case READ_ONLY_TRANSACTION, READ_ONLY_SERVER, ACCESS_DENIED -> false;
        default -> throw failure;
      };
    }
  }

  /** Without strict mode, the server would cut a name that is too long to that of another task. */
  private static boolean isValid(String queue, String id) {
    try {
      NewTask.checkQueue(queue);
      NewTask.checkText("ID", id);
      return true;
    } catch (IllegalArgumentException invalid) {
      return false;
    }
  }

  private static boolean hasSnapshot(Connection connection) throws SQLException {
    return !connection.getAutoCommit()
        && connection.getTransactionIsolation() == Connection.TRANSACTION_REPEATABLE_READ;
  }

  private static Optional<Long> sequence(Connection connection, String queue, String id)
      throws SQLException {
    return Sql.numbers(connection, "select seq " + BY_ID, queue, id).stream().findFirst();
  }

  private Optional<Long> currentSequence(Connection connection, String queue, String id)
      throws SQLException {
    if (Sql.update(connection, current + TOUCH, queue, id) == CurrentRow.INSERTED) {
      Sql.update(connection, "delete " + BY_ID, queue, id);
    }
    return sequence(connection, queue, id);
  }
}
