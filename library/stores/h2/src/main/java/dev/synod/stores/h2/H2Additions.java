package dev.synod.stores.h2;

import dev.synod.patterns.queue.Lane;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.ScheduleTable;
import dev.synod.patterns.store.StoreException;
import dev.synod.stores.jdbc.Schema;
import dev.synod.stores.jdbc.Sql;
import dev.synod.stores.jdbc.TaskTable;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The statements that add tasks. */
record H2Additions(Schema schema) {
  /**
   * The condition spares most duplicates an error, which H2 would write to its trace file. The
   * statement is rolled back if the new number is not above the given one.
   */
  private static final String INSERT =
      "set @synod_added = (select case when seq > ?6 then seq else signal('SYNSQ', '') end"
          + " from final table (insert into synod_task"
          + " (task_id, queue, task_key, line_key, payload, note, added_at, since,"
          + " due_at, wake_at%s) select ?1, ?2, ?3, ?3, ?4, X'', @synod_now, @synod_now + ?5,"
          + " @synod_now + ?5, @synod_now + ?5%s"
          + " where %s not exists (select 1 from synod_task where task_id = ?1 and queue = ?2)))";

  private static final String ADD = INSERT.formatted("", "", "");
  private static final String ADD_TO_LANE = INSERT.formatted(", lane, slot", ", ?7, ?8", "");

  static final String LOCK_SCHEDULE =
      "merge into synod_task_schedule s using dual on s.name = ?1"
          + " when matched then update set revision = revision + 1"
          + " when not matched then insert (name, revision) values (?1, 0)";

  private static final String REPLACE =
      """
      set @synod_now = %s;
      set @synod_replaced = (select count(*) > 0 from final table (update synod_task_schedule
        set state = @synod_state, revision = greatest(revision + 1, @synod_now)
        where name = @synod_name
          and case when state is null then 0 else revision end = @synod_revision));
      """
          .formatted(H2Rows.NOW);

  /** A command has no parameters, so the task is in the variables {@code @synod_1} and so on. */
  private static final String REPLACE_AND_ADD =
      REPLACE
          + Pattern.compile("\\?(\\d)")
              .matcher(INSERT.formatted("", "", "@synod_replaced and"))
              .replaceAll("@synod_$1")
          + "; commit";

  /** Adds tasks in the caller's transaction, after {@code @synod_now} has been set. */
  List<Boolean> add(Connection connection, List<NewTask> tasks, Lane lane) throws SQLException {
    long highest = highest(connection);
    List<Boolean> added = new ArrayList<>();
    for (NewTask task : tasks) {
      List<Object> values = values(task, highest);
      if (!lane.equals(Lane.DEFAULT)) {
        Collections.addAll(values, lane.stored(), task.delay().isZero() ? lane.stored() : "");
      }
      try {
        Sql.update(connection, lane.equals(Lane.DEFAULT) ? ADD : ADD_TO_LANE, values.toArray());
        added.add(Sql.numbers(connection, "select @synod_added").getFirst() > 0);
      } catch (SQLException failure) {
        requireDuplicateId(failure);
        added.add(false);
      }
    }
    return added;
  }

  /** Replaces the state of a schedule and adds its task, in one command. */
  boolean replaceSchedule(Connection connection, ScheduleTable.Entry change, Optional<NewTask> task)
      throws SQLException {
    H2Variables session = new H2Variables(connection);
    session.set("name", change.name());
    session.set("revision", change.revision());
    session.set("state", change.state().toArray());
    if (task.isPresent()) {
      List<Object> values = values(task.get(), highest(connection));
      for (int index = 0; index < values.size(); index++) {
        session.set(Integer.toString(index + 1), values.get(index));
      }
      try {
        session.command(REPLACE_AND_ADD);
        return session.isTrue("replaced");
      } catch (SQLException failure) {
        // Another transaction has committed the task meanwhile, so only the state is left to do.
        requireDuplicateId(failure);
      }
    }
    session.command(REPLACE + "commit");
    return session.isTrue("replaced");
  }

  private static long highest(Connection connection) throws SQLException {
    return Sql.numbers(connection, "select max(seq) from synod_task").getFirst();
  }

  private static List<Object> values(NewTask task, long highest) {
    List<Object> values = new ArrayList<>();
    Collections.addAll(values, task.id(), task.queue(), task.key(), task.payload().toArray());
    Collections.addAll(values, TaskTable.micros(task.delay()), highest);
    return values;
  }

  private void requireDuplicateId(SQLException failure) throws SQLException {
    // H2 does not advance an identity for imported rows. Only the message names the violated key.
    if ("SYNSQ".equals(failure.getSQLState())
        || (H2Tasks.isDuplicate(failure)
            && String.valueOf(failure.getMessage()).contains("PRIMARY KEY ON"))) {
      String table = schema.name().map(name -> '"' + name + "\".").orElse("") + "synod_task";
      throw new StoreException(
          ("The identity of %1$s is behind its rows, as it is after an import, so new tasks would"
               + " run before earlier tasks of their keys. As the table's owner, run: alter table"
               + " %1$s alter column seq restart with (select max(seq) + 1 from %1$s)")
              .formatted(table),
          false,
          null);
    }
    if (!H2Tasks.isDuplicate(failure)) {
      throw failure;
    }
  }
}
