package dev.synod.stores.postgres;

import static dev.synod.stores.jdbc.TaskTable.duration;

import dev.synod.patterns.queue.Lane;
import dev.synod.patterns.queue.Outlook;
import dev.synod.patterns.queue.Pause;
import dev.synod.stores.jdbc.Sql;
import dev.synod.stores.jdbc.TaskUpgrade;
import dev.synod.stores.jdbc.TaskUpgrade.State;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The statements for the pauses, lanes and outlooks of {@code task-dispatch.sql}. */
final class TaskControls {
  private static final String PAUSE =
      "insert into synod_task_control as c (queue, paused_at, note) values ("
          + TaskRows.QUEUE
          + ", clock_timestamp(), ?) on conflict (queue) do update"
          + " set paused_at = excluded.paused_at, note = excluded.note where c.paused_at is null"
          + " returning 1";
  private static final String RESUME =
      "update synod_task_control set paused_at = null, note = null"
          + " where paused_at is not null and queue = "
          + TaskRows.QUEUE
          + " returning 1";

  /** An operator's role may lack the privilege to execute {@code synod_task_micros}. */
  private static final String PAUSES =
      "select queue, (date_part('epoch', clock_timestamp() - paused_at) * 1000000)::bigint as age,"
          + " note from synod_task_control where paused_at is not null order by queue";

  private static final String LANE = "select lane from synod_task_find(" + TaskRows.QUEUE + ", ?)";

  /** The script runs in one transaction, so its last function stands for all its objects. */
  private static final String USABLE =
      """
      select bool_and(has_table_privilege(c.oid, 'select') and (not ?
          or has_table_privilege(c.oid, 'update') and has_function_privilege(p.oid, 'execute')))
        from pg_proc p join pg_class c on c.relnamespace = p.pronamespace
        where p.oid = to_regprocedure('synod_task_outlook(text[])')
          and c.relname in ('synod_task_control', 'synod_task_schedule')
        having count(*) > 0
      """;

  private TaskControls() {}

  /** Returns the check for a client that polls and changes tasks, or for one that only lists. */
  static TaskUpgrade upgrade(boolean writes) {
    Sql.Reader<State> reader = row -> row.getBoolean(1) ? State.PRESENT : State.HIDDEN;
    return new TaskUpgrade(
        "postgresql",
        c -> Sql.query(c, USABLE, reader, writes).stream().findFirst().orElse(State.MISSING));
  }

  static boolean pause(Connection connection, String queue, String note) throws SQLException {
    return !TaskRows.changes(connection, PAUSE, queue, note).isEmpty();
  }

  static boolean resume(Connection connection, String queue) throws SQLException {
    return !TaskRows.changes(connection, RESUME, queue).isEmpty();
  }

  static List<Pause> pauses(Connection connection) throws SQLException {
    Sql.Reader<Pause> reader =
        row -> new Pause(row.getString(1), duration(row.getLong("age")), Sql.text(row, "note"));
    return Sql.query(connection, PAUSES, reader);
  }

  static Optional<Lane> lane(Connection connection, String queue, String id) throws SQLException {
    Sql.Reader<Lane> reader = row -> Lane.ofStored(Sql.text(row, "lane"));
    return Sql.query(connection, LANE, reader, queue, id).stream().findFirst();
  }

  static Map<String, Outlook> outlook(Connection connection, List<String> queues)
      throws SQLException {
    Map<String, Outlook> outlook = new TreeMap<>();
    Sql.Reader<Map.Entry<String, Outlook>> reader =
        row ->
            Map.entry(row.getString(1), new Outlook(time(row, "next_due"), time(row, "finished")));
    Object names = connection.createArrayOf("text", queues.toArray());
    Sql.query(connection, "select * from synod_task_outlook(?)", reader, names)
        .forEach(entry -> outlook.put(entry.getKey(), entry.getValue()));
    return outlook;
  }

  /** Reads a number of microseconds that may be null. */
  static Optional<Duration> time(ResultSet row, String column) throws SQLException {
    long micros = row.getLong(column);
    return row.wasNull() ? Optional.empty() : Optional.of(duration(micros));
  }
}
