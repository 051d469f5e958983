package dev.synod.stores.jdbc;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.queue.Dispatch;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.Outlook;
import dev.synod.patterns.queue.Pause;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The statements on whole queues that H2, MariaDB and MySQL share. They run with auto-commit. A row
 * of {@code synod_task_control} is never deleted, so a pause does not reset a rate limit.
 */
@Internal
public record TaskControl(TaskTable table, TaskUpgrade upgrade) {
  /** The number of queues in one query for outlooks. */
  private static final int BATCH = 100;

  /** Returns whether a dispatch can use the upgrade, and throws if it needs a missing one. */
  public boolean isUpgradedFor(Connection connection, Dispatch request) throws SQLException {
    if (request.rateLimit().isPresent()) {
      upgrade.require(connection, "Rate limits");
    }
    return upgrade.isPresent(connection);
  }

  /** Pauses a queue, and returns false if it was already paused. */
  public boolean pause(Connection connection, String queue, String note) throws SQLException {
    NewTask.checkQueue(queue);
    upgrade.require(connection, "Pauses");
    addRow(connection, queue);
    String sql =
        ("update synod_task_control set paused_at = %s, note = ?"
                + " where queue = ? and paused_at is null")
            .formatted(table.now());
    return Sql.update(connection, sql, note, queue) > 0;
  }

  /** Adds the row of a queue, if it has none. */
  public static void addRow(Connection connection, String queue) throws SQLException {
    Sql.insertIfAbsent(
        connection,
        "select 1 from synod_task_control where queue = ?",
        "insert into synod_task_control (queue) values (?)",
        queue);
  }

  /** Resumes a queue, and returns false if it was not paused. */
  public boolean resume(Connection connection, String queue) throws SQLException {
    upgrade.require(connection, "Pauses");
    String sql =
        "update synod_task_control set paused_at = null, note = null"
            + " where queue = ? and paused_at is not null";
    return Sql.update(connection, sql, queue) > 0;
  }

  /** Lists the paused queues. */
  public List<Pause> pauses(Connection connection) throws SQLException {
    if (!upgrade.isPresentNow(connection)) {
      return List.of();
    }
    String sql =
        ("select queue, %s - paused_at, note from synod_task_control"
                + " where paused_at is not null order by queue")
            .formatted(table.now());
    return Sql.query(
        connection,
        sql,
        row ->
            new Pause(
                Sql.text(row, "queue"), TaskTable.duration(row.getLong(2)), Sql.text(row, "note")));
  }

  /**
   * Returns the outlooks of queues. Each has its own branch of a union, because InnoDB would read
   * all index entries of a queue for a correlated subquery.
   */
  public Map<String, Outlook> outlook(Connection connection, List<String> queues)
      throws SQLException {
    boolean upgraded = upgrade.isPresent(connection);
    String branch = outlookOfOne(upgraded);
    Map<String, Outlook> outlooks = new TreeMap<>();
    for (int from = 0; from < queues.size(); from += BATCH) {
      List<String> batch = queues.subList(from, Math.min(queues.size(), from + BATCH));
      List<Object> parameters = new ArrayList<>();
      List<String> branches = new ArrayList<>();
      for (String queue : batch) {
        branches.add("select " + branches.size() + branch);
        parameters.addAll(Collections.nCopies(upgraded ? 4 : 3, queue));
      }
      Sql.query(
              connection,
              String.join(" union all ", branches),
              row -> Map.entry(batch.get(row.getInt(1)), outlook(row)),
              parameters.toArray())
          .forEach(entry -> outlooks.put(entry.getKey(), entry.getValue()));
    }
    return outlooks;
  }

  private String outlookOfOne(boolean upgraded) {
    String finished =
        "%s - (select since from synod_task %s where queue = ? and state = '%%s'"
                .formatted(table.now(), table.index("since"))
            + " order by queue, state, since limit 1)";
    return (", (select wake_at from synod_task %s where queue = ? and wake_at >= %s"
            + " order by queue, wake_at, seq limit 1) - %s, %s, %s, %s")
        .formatted(
            table.index("wake"),
            -Long.MAX_VALUE,
            table.now(),
            finished.formatted("COMPLETED"),
            finished.formatted("CANCELED"),
            upgraded ? "(select paused_at from synod_task_control where queue = ?)" : "null");
  }

  private static Outlook outlook(ResultSet row) throws SQLException {
    Optional<Duration> completed = duration(row, 3);
    Optional<Duration> canceled = duration(row, 4);
    return new Outlook(
        row.getObject(5) == null ? duration(row, 2) : Optional.empty(),
        Stream.concat(completed.stream(), canceled.stream()).max(Duration::compareTo));
  }

  private static Optional<Duration> duration(ResultSet row, int column) throws SQLException {
    long micros = row.getLong(column);
    return row.wasNull() ? Optional.empty() : Optional.of(TaskTable.duration(micros));
  }
}
