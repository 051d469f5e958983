package dev.synod.stores.jdbc;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.queue.ClaimedTask;
import dev.synod.patterns.queue.Lane;
import dev.synod.patterns.queue.QueueStatistics;
import dev.synod.patterns.queue.StoredTask;
import dev.synod.patterns.queue.TaskLease;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.queue.TaskStore.Resolution;
import dev.synod.patterns.store.Bytes;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The statements on {@code synod_task} that H2, MariaDB and MySQL share.
 *
 * <p>The <i>line</i> of a key consists of the rows with its {@code line_key}: the head, and then
 * the other tasks by sequence number. Only the first of a line can be claimed. Polls look only at
 * rows that have a {@code wake_at}. A poll <i>parks</i> a task that is not first by clearing that
 * column. A task that leaves its line gets a negative {@code wake_at}, which asks the next poll to
 * wake the new first. Completion and cancellation therefore change one row, and wait for no other
 * task.
 *
 * <p>Claims, parking and waking happen under a lock on the queue's row in {@code synod_task_queue},
 * which also issues the tokens. No wake-up is lost: a task is parked only while another one is in
 * front of it, and that one cannot leave without a request, which a poll clears only when the first
 * of the line is not parked. A task that commits late has a {@code wake_at}, and sorts after the
 * head. A poll takes and releases the lock within one call to the server, and skips rows that
 * others have locked.
 *
 * <p>After the {@linkplain TaskUpgrade upgrade}, a row also has a {@code lane} and a {@code slot}.
 * The slot is the lane while the task is due, and otherwise empty, so a poll can jump through the
 * index from lane to lane without meeting those that have only delayed tasks. A poll first
 * <i>promotes</i> the due rows of the empty slot to their lanes. Rows of the default lane always
 * keep their slot. The slot is only a hint: a claim rests on {@code wake_at} alone, which earlier
 * versions maintain as well. A row that they or a cancellation leave in a lane's slot is
 * <i>demoted</i> by the first poll that finds nothing due in that slot.
 *
 * @param now an expression for the database's clock, in microseconds
 * @param payload an expression for the payload of the row {@code t}
 * @param hint the words before the parenthesized name of an index that a query must use, and the
 *     prefix of that name, as in {@code "force index (by_"}
 * @param bySequence the table of an update, with a hint to use its primary key. Through another
 *     index, InnoDB would lock gaps in which polls have to insert.
 */
@Internal
public record TaskTable(String now, String payload, String hint, String bySequence) {

  /** A poll stops claiming at this total size of payloads, which bounds the worker's memory. */
  public static final int MAX_CLAIM_BYTES = 16 << 20;

  /** Longer than any database has existed, and short enough to be subtracted from the clock. */
  private static final long MAX_MICROS = Long.MAX_VALUE / 4;

  /** Converts a duration to microseconds, rounding up. */
  public static long micros(Duration duration) {
    long micros = Math.min(MAX_MICROS, TimeUnit.MICROSECONDS.convert(duration));
    return duration.toNanosPart() % 1_000 == 0 ? micros : micros + 1;
  }

  /** Converts microseconds to a duration; negative values become zero. */
  public static Duration duration(long micros) {
    return Duration.of(Math.max(0, micros), ChronoUnit.MICROS);
  }

  /** Returns the assignments that take a row out of its line, in the given state. */
  public String leaving(TaskState state) {
    return ("state = '%s', line_key = null, follows = true, since = %2$s,"
            + " wake_at = case when task_key is not null then -%2$s end")
        .formatted(state, now);
  }

  /** Returns the rows that a clause selects from the table {@code t}. */
  public List<StoredTask> select(Connection connection, String clause, Object... parameters)
      throws SQLException {
    return Sql.query(connection, selection(clause), TaskTable::stored, parameters);
  }

  /** Returns the query of {@link #select}. */
  public String selection(String clause) {
    return selection("", clause);
  }

  private String selection(String moreColumns, String clause) {
    return ("select %sseq, queue, task_id, task_key, line_key, state, attempts, token, note,"
            + " added_at, due_at, %s as payload, %s as now_micros from synod_task t %s")
        .formatted(moreColumns, payload, now, clause);
  }

  /** Converts a row of a {@link #selection}. */
  public static StoredTask stored(ResultSet row) throws SQLException {
    TaskState state = TaskState.valueOf(row.getString("state"));
    long now = row.getLong("now_micros");
    boolean timed = state == TaskState.WAITING || state == TaskState.RUNNING;
    return new StoredTask(
        Sql.text(row, "queue"),
        Sql.text(row, "task_id"),
        Sql.textOrNull(row, "task_key"),
        row.getLong("seq"),
        state,
        row.getInt("attempts"),
        row.getLong("token"),
        Bytes.of(row.getBytes("payload")),
        duration(now - row.getLong("added_at")),
        duration(timed ? row.getLong("due_at") - now : 0),
        state == TaskState.DEAD && row.getBytes("line_key") != null,
        Sql.text(row, "note"));
  }

  /** Returns the claim on a task that has just been leased. */
  public static ClaimedTask claimed(StoredTask task) {
    TaskLease lease = new TaskLease(task.id(), task.sequence(), task.token());
    return new ClaimedTask(lease, task.key(), task.payload(), task.attempts(), task.age());
  }

  /** A task that has just been leased, and its lane. */
  public record Claim(ClaimedTask task, Lane lane) {}

  /**
   * Returns the claims on the leased tasks that a clause selects.
   *
   * @param upgraded whether the table has lanes
   */
  public List<Claim> claims(
      Connection connection, boolean upgraded, String clause, Object... parameters)
      throws SQLException {
    Sql.Reader<Claim> reader =
        row -> new Claim(claimed(stored(row)), upgraded ? lane(row) : Lane.DEFAULT);
    return Sql.query(connection, selection(upgraded ? "lane, " : "", clause), reader, parameters);
  }

  /**
   * Returns the lane of the task that a clause selects.
   *
   * @param upgraded whether the table has lanes
   */
  public static Optional<Lane> laneOf(
      Connection connection, boolean upgraded, String clause, Object... parameters)
      throws SQLException {
    String sql = "select %s from synod_task %s".formatted(upgraded ? "lane" : "1", clause);
    return Sql.query(connection, sql, row -> upgraded ? lane(row) : Lane.DEFAULT, parameters)
        .stream()
        .findFirst();
  }

  private static Lane lane(ResultSet row) throws SQLException {
    return Lane.ofStored(Sql.text(row, "lane"));
  }

  /** Lists a page of the tasks in one state. */
  public List<StoredTask> list(
      Connection connection, String queue, TaskState state, long after, int limit)
      throws SQLException {
    String clause = " where queue = ? and state = ? and seq > ? order by queue, state, seq limit ?";
    return select(connection, index("state") + clause, queue, state, after, limit);
  }

  /** Returns the hint for an index. */
  public String index(String name) {
    return hint + name + ")";
  }

  /** Lists the queues, with one index lookup for each. */
  public List<String> queues(Connection connection) throws SQLException {
    String sql =
        "select queue from synod_task %s where queue >= ? order by queue limit 1"
            .formatted(index("state"));
    List<String> names = new ArrayList<>();
    while (true) {
      // H2 reads all entries that equal an exclusive bound, so the bound is the next string.
      String from = names.isEmpty() ? "" : names.getLast() + "\0";
      if (!names.addAll(Sql.query(connection, sql, row -> Sql.text(row, "queue"), from))) {
        return names;
      }
    }
  }

  /** Summarizes a queue. */
  public QueueStatistics statistics(Connection connection, String queue) throws SQLException {
    String inState = "from synod_task " + index("since") + " where queue = ? and state = ";
    String sql =
        ("select count(*), coalesce(%1$s - min(since), 0), (select count(*) %2$s 'RUNNING'),"
                + " (select count(*) %2$s 'DEAD') %2$s 'WAITING' and since <= %1$s")
            .formatted(now, inState);
    Sql.Reader<QueueStatistics> reader =
        row ->
            new QueueStatistics(
                row.getLong(1), duration(row.getLong(2)), row.getLong(3), row.getLong(4));
    return Sql.query(connection, sql, reader, queue, queue, queue).getFirst();
  }

  /** Returns the statement that completes a task, given its sequence number, token and queue. */
  public String completion() {
    return ("update %s set %s where seq = ? and token = ? and queue = ?" + " and state = 'RUNNING'")
        .formatted(bySequence, leaving(TaskState.COMPLETED));
  }

  /** Returns the statement that cancels a task, given its sequence number. */
  public String cancellation() {
    return "update %s set %s where seq = ? and state in ('WAITING', 'DEAD')"
        .formatted(bySequence, leaving(TaskState.CANCELED));
  }

  /** Replaces the note of a claimed task, and returns whether the token is valid. */
  public boolean annotate(Connection connection, String queue, TaskLease lease, String note)
      throws SQLException {
    String held = " where seq = ? and token = ? and queue = ? and state = 'RUNNING'";
    String update = "update " + bySequence + " set note = ?" + held;
    String select = "select 1 from " + bySequence + held;
    // With useAffectedRows, a driver does not count a row that already has this note.
    return Sql.update(connection, update, note, lease.sequence(), lease.token(), queue) > 0
        || !Sql.numbers(connection, select, lease.sequence(), lease.token(), queue).isEmpty();
  }

  /** Applies an operator's decision. */
  public boolean resolve(Connection connection, StoredTask seen, Resolution resolution, String note)
      throws SQLException {
    boolean endsClaim = seen.state() == TaskState.RUNNING && resolution == Resolution.CANCEL;
    if (seen.state() != TaskState.WAITING && seen.state() != TaskState.DEAD && !endsClaim) {
      return false;
    }
    String change =
        switch (resolution) {
          case RETRY ->
              ("state = 'WAITING', attempts = 0, line_key = task_key, due_at = %1$s,"
                      + " wake_at = %1$s, since = least(since, %1$s)")
                  .formatted(now);
          case CANCEL -> leaving(TaskState.CANCELED);
        };
    String sql =
        "update %s set %s, note = ? where seq = ? and state = ? and token = ?%s"
            .formatted(bySequence, change, endsClaim ? " and due_at <= " + now : "");
    return Sql.update(connection, sql, note, seen.sequence(), seen.state(), seen.token()) > 0;
  }
}
