package dev.synod.stores.mariadb;

import dev.synod.patterns.queue.Lane;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.ScheduleTable;
import dev.synod.stores.jdbc.Dialect.Action;
import dev.synod.stores.jdbc.Sql;
import dev.synod.stores.jdbc.TaskTable;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Calls the procedures that add tasks.
 *
 * @param current the prefix of statements that must act on rows that are newer than the snapshot
 */
record MariadbAdditions(String current) {
  private static final int TASK_PARAMETERS = 5;

  private static final String SET_LANE =
      "update synod_task_payload p straight_join synod_task t force index (primary)"
          + " on t.seq = p.seq set t.lane = ?, t.slot = ? where p.queue = ? and p.task_id = ?";

  /**
   * Adds tasks in the caller's transaction. A lane takes a second statement and not a procedure of
   * its own, for the reason that the upgrade script gives.
   */
  List<Boolean> add(Connection connection, List<NewTask> tasks, Lane lane) throws SQLException {
    Action<List<Boolean>> all =
        session -> {
          List<Boolean> added = new ArrayList<>();
          for (NewTask task : tasks) {
            added.add(add(session, task, lane));
          }
          return added;
        };
    return lane.equals(Lane.DEFAULT)
        ? all.run(connection)
        : TaskSession.atomically(connection, all);
  }

  private boolean add(Connection connection, NewTask task, Lane lane) throws SQLException {
    boolean added = call(connection, "synod_task_add(?, ?, ?, ?, ?)", values(task));
    if (added && !lane.equals(Lane.DEFAULT)) {
      String slot = task.delay().isZero() ? lane.stored() : "";
      try {
        Sql.update(connection, current + SET_LANE, lane.stored(), slot, task.queue(), task.id());
      } catch (SQLException failure) {
        // The procedure has set this savepoint, since it ran in a transaction.
        throw TaskSession.undo(connection, "rollback to savepoint before_task", failure);
      }
    }
    return added;
  }

  /** Returns the statement that locks a schedule, and no gap between schedules. */
  String scheduleLock() {
    return current
        + "insert into synod_task_schedule (name, revision) values (?, 0)"
        + " on duplicate key update revision = revision + 1";
  }

  /** Replaces the state of a schedule and adds its task, in one transaction. */
  boolean replaceSchedule(Connection connection, ScheduleTable.Entry change, Optional<NewTask> task)
      throws SQLException {
    List<Object> values = new ArrayList<>();
    Collections.addAll(values, change.name(), change.revision(), change.state().toArray());
    values.addAll(task.isEmpty() ? Collections.nCopies(TASK_PARAMETERS, null) : values(task.get()));
    return call(connection, "synod_task_replace_schedule(?, ?, ?, ?, ?, ?, ?, ?)", values);
  }

  private static List<Object> values(NewTask task) {
    List<Object> values = new ArrayList<>();
    Collections.addAll(values, task.queue(), task.id(), task.key(), task.payload().toArray());
    values.add(TaskTable.micros(task.delay()));
    return values;
  }

  private boolean call(Connection connection, String procedure, List<Object> values)
      throws SQLException {
    String sql = current + "call " + procedure;
    return Sql.query(connection, sql, row -> row.getBoolean(1), values.toArray()).getFirst();
  }
}
