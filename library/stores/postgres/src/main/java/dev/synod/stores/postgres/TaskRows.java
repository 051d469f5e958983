package dev.synod.stores.postgres;

import static dev.synod.stores.jdbc.TaskTable.duration;
import static dev.synod.stores.jdbc.TaskTable.micros;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.synod.patterns.queue.Lane;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.QueueStatistics;
import dev.synod.patterns.queue.StoredTask;
import dev.synod.patterns.queue.TaskLease;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.queue.TaskStore.Resolution;
import dev.synod.patterns.store.Bytes;
import dev.synod.stores.jdbc.Sql;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The calls of the functions in {@code tasks.sql}, except for the poll. What the released functions
 * cannot do is a plain statement, which needs no migration.
 */
final class TaskRows {
  private static final int MAX_BATCH_TASKS = 1_000;
  private static final int MAX_BATCH_BYTES = 8 << 20;

  /** The values of the column {@code state}. A waiting task with a lease is running. */
  private static final List<TaskState> STATES =
      List.of(TaskState.WAITING, TaskState.DEAD, TaskState.COMPLETED, TaskState.CANCELED);

  private static final String SELECT =
      """
      select queue, id, ordering_key, seq, state, attempts, token, payload, note, turn,
        lease_end is not null as leased, synod_task_micros(clock_timestamp() - added_at) as age,
        synod_task_micros(coalesce(lease_end, due_at) - clock_timestamp()) as due_in
      from
      """;

  /** {@link Sql} sends strings as bytes, but a queue name is text. */
  static final String QUEUE = "convert_from(?, 'UTF8')";

  private static final String FIND = SELECT + "synod_task_find(" + QUEUE + ", ?)";
  private static final String ON_SERVER = " where " + TaskSequences.SERVER + " = ?";
  private static final String ADD = "select synod_task_add(" + QUEUE + ", ?, ?, ?, ?)" + ON_SERVER;
  private static final String ADD_TO_LANE =
      "select synod_task_add_to_lane(" + QUEUE + ", ?, ?, ?, ?, ?)" + ON_SERVER;
  private static final String BATCH =
      " from unnest(?::text[], ?, ?, ?, ?) r(q, id, key, payload, delay)";
  private static final String ADD_ALL =
      "select synod_task_add(q, id, key, payload, delay)" + BATCH + ON_SERVER;
  private static final String ADD_ALL_TO_LANE =
      "select synod_task_add_to_lane(q, id, key, payload, delay, ?)" + BATCH + ON_SERVER;

  private static final String CLAIMED = " where queue = " + QUEUE + " and id = ? and token = ?";
  private static final String ANNOTATE =
      "update synod_task set note = ?" + CLAIMED + " and lease_end is not null";
  private static final String CANCEL_EXPIRED =
      "update synod_task set note = ?, state = 3, turn = null, listed = ordering_key is not null,"
          + " due_at = clock_timestamp(), lease_end = null"
          + CLAIMED
          + " and lease_end <= clock_timestamp()";

  private TaskRows() {}

  /** Returns for each task the ID of the transaction that added it, or 0 for a duplicate. */
  static List<Long> add(
      Connection connection, List<NewTask> tasks, Lane lane, TaskSequences sequences)
      throws SQLException {
    if (tasks.size() == 1) {
      return sequences.checked(
          connection, server -> addOne(connection, tasks.getFirst(), lane, server));
    }
    List<Long> transactions = new ArrayList<>();
    while (transactions.size() < tasks.size()) {
      int start = transactions.size();
      int end = start;
      int bytes = 0;
      while (end < tasks.size() && end - start < MAX_BATCH_TASKS && bytes < MAX_BATCH_BYTES) {
        bytes += tasks.get(end++).payload().size();
      }
      List<NewTask> batch = tasks.subList(start, end);
      transactions.addAll(
          sequences.checked(connection, server -> addBatch(connection, batch, lane, server)));
    }
    return transactions;
  }

  private static List<Long> addOne(Connection connection, NewTask task, Lane lane, long server)
      throws SQLException {
    String queue = task.queue();
    byte[] payload = task.payload().toArray();
    long delay = micros(task.delay());
    return lane.equals(Lane.DEFAULT)
        ? Sql.numbers(connection, ADD, queue, task.id(), task.key(), payload, delay, server)
        : Sql.numbers(
            connection,
            ADD_TO_LANE,
            queue,
            task.id(),
            task.key(),
            payload,
            delay,
            lane.stored(),
            server);
  }

  private static List<Long> addBatch(
      Connection connection, List<NewTask> tasks, Lane lane, long server) throws SQLException {
    boolean plain = lane.equals(Lane.DEFAULT);
    try (PreparedStatement insert =
        connection.prepareStatement(plain ? ADD_ALL : ADD_ALL_TO_LANE)) {
      int index = 1;
      if (!plain) {
        insert.setBytes(index++, lane.stored().getBytes(UTF_8));
      }
      insert.setObject(index++, tasks.stream().map(NewTask::queue).toArray(String[]::new));
      setByteArrays(insert, index++, tasks.stream().map(task -> task.id().getBytes(UTF_8)));
      setByteArrays(insert, index++, tasks.stream().map(TaskRows::key));
      setByteArrays(insert, index++, tasks.stream().map(task -> task.payload().toArray()));
      insert.setObject(index++, tasks.stream().mapToLong(task -> micros(task.delay())).toArray());
      insert.setLong(index, server);
      List<Long> transactions = new ArrayList<>();
      try (ResultSet rows = insert.executeQuery()) {
        while (rows.next()) {
          transactions.add(rows.getLong(1));
        }
      }
      return transactions;
    }
  }

  private static byte @Nullable [] key(NewTask task) {
    String key = task.key();
    return key == null ? null : key.getBytes(UTF_8);
  }

  static void setByteArrays(
      PreparedStatement statement, int index, Stream<byte @Nullable []> values)
      throws SQLException {
    Object[] array = values.toArray(byte[][]::new);
    statement.setArray(index, statement.getConnection().createArrayOf("bytea", array));
  }

  /** Returns the ID of the transaction that canceled the task, or 0. */
  static long cancel(Connection connection, String queue, String id) throws SQLException {
    return Sql.numbers(connection, "select synod_task_cancel(" + QUEUE + ", ?)", queue, id)
        .getFirst();
  }

  static boolean complete(Connection connection, String queue, TaskLease lease)
      throws SQLException {
    String sql = "select synod_task_complete(" + QUEUE + ", ?, ?)";
    return isTrue(connection, sql, queue, lease.id(), lease.token());
  }

  static Optional<StoredTask> find(Connection connection, String queue, String id)
      throws SQLException {
    return Sql.query(connection, FIND, TaskRows::stored, queue, id).stream().findFirst();
  }

  /** Returns whether the transaction has met a duplicate that its snapshot may not contain. */
  static boolean metDuplicate(Connection connection) throws SQLException {
    return isTrue(connection, "select current_setting('synod.duplicate', true) = 'on'");
  }

  static List<StoredTask> list(
      Connection connection, String queue, TaskState state, long after, int limit)
      throws SQLException {
    String sql = SELECT + "synod_task_list(" + QUEUE + ", ?, ?, ?, ?)";
    boolean leased = state == TaskState.RUNNING;
    return Sql.query(connection, sql, TaskRows::stored, queue, code(state), leased, after, limit);
  }

  static boolean resolve(Connection connection, StoredTask seen, Resolution resolution, String note)
      throws SQLException {
    if (seen.state() == TaskState.RUNNING && resolution == Resolution.CANCEL) {
      return change(connection, CANCEL_EXPIRED, note, seen.queue(), seen.id(), seen.token());
    }
    return (seen.state() == TaskState.WAITING || seen.state() == TaskState.DEAD)
        && isTrue(
            connection,
            "select synod_task_resolve(" + QUEUE + ", ?, ?, ?, ?, ?, ?)",
            seen.queue(),
            seen.id(),
            seen.sequence(),
            seen.token(),
            code(seen.state()),
            resolution == Resolution.RETRY,
            note);
  }

  static boolean annotate(Connection connection, String queue, TaskLease lease, String note)
      throws SQLException {
    return change(connection, ANNOTATE, note, queue, lease.id(), lease.token());
  }

  /** Updates one task in an open transaction, with the settings of {@code synod_task_resolve}. */
  private static boolean change(Connection connection, String sql, Object... parameters)
      throws SQLException {
    Sql.update(connection, "set local enable_seqscan = off; set local lock_timeout = '2s'");
    return Sql.update(connection, sql, parameters) > 0;
  }

  static int cleanUp(Connection connection, String queue, Duration retention, int limit)
      throws SQLException {
    // A longer retention would reach back before the range of timestamps.
    long micros = Math.min(micros(retention), 100 * micros(NewTask.MAX_DELAY));
    String sql = "select synod_task_clean_up(" + QUEUE + ", ?, ?)";
    return Sql.numbers(connection, sql, queue, micros, limit).getFirst().intValue();
  }

  static List<String> queues(Connection connection) throws SQLException {
    return Sql.query(connection, "select * from synod_task_queues()", row -> row.getString(1));
  }

  static QueueStatistics statistics(Connection connection, String queue) throws SQLException {
    Sql.Reader<QueueStatistics> reader =
        row ->
            new QueueStatistics(
                row.getLong("backlog"),
                duration(row.getLong("oldest")),
                row.getLong("running"),
                row.getLong("dead"));
    String sql = "select * from synod_task_statistics(" + QUEUE + ")";
    return Sql.query(connection, sql, reader, queue).getFirst();
  }

  /** Runs a change with auto-commit, and returns the numbers in the first column of its result. */
  static List<Long> changes(Connection connection, String sql, @Nullable Object... parameters)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      Sql.bind(statement, parameters);
      List<Long> numbers = new ArrayList<>();
      try (ResultSet rows = statement.executeQuery()) {
        Session.checkReplicated(statement.getWarnings());
        while (rows.next()) {
          numbers.add(rows.getLong(1));
        }
      }
      return numbers;
    }
  }

  static boolean isTrue(Connection connection, String sql, Object... parameters)
      throws SQLException {
    return Sql.query(connection, sql, row -> row.getBoolean(1), parameters).getFirst();
  }

  private static int code(TaskState state) {
    return STATES.indexOf(state == TaskState.RUNNING ? TaskState.WAITING : state);
  }

  private static StoredTask stored(ResultSet row) throws SQLException {
    TaskState state =
        row.getBoolean("leased") ? TaskState.RUNNING : STATES.get(row.getInt("state"));
    return new StoredTask(
        row.getString("queue"),
        Sql.text(row, "id"),
        Sql.textOrNull(row, "ordering_key"),
        row.getLong("seq"),
        state,
        row.getInt("attempts"),
        row.getLong("token"),
        Bytes.of(row.getBytes("payload")),
        duration(row.getLong("age")),
        duration(code(state) == 0 ? row.getLong("due_in") : 0),
        state == TaskState.DEAD && row.getObject("turn") != null,
        Objects.requireNonNullElse(Sql.textOrNull(row, "note"), ""));
  }
}
