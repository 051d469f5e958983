package dev.synod.stores.jdbc;

import static dev.synod.patterns.queue.TaskSurvey.MAX_EXAMINED;
import static dev.synod.stores.jdbc.TaskTable.duration;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.queue.QueueStatistics;
import dev.synod.patterns.queue.SurveyRows;
import dev.synod.patterns.queue.SurveyedTask;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.queue.TaskSurvey;
import dev.synod.patterns.queue.TaskSurvey.Found;
import dev.synod.stores.jdbc.Dialect.Action;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Runs the statements of a {@link TaskSurvey} on one connection. */
@Internal
public final class SurveyQueries implements SurveyRows {
  /** A token can trail the clock by this much, and then precede the task's addition. */
  private static final long TOKEN_LAG_MICROS = 1_000_000;

  private final Table table;
  private final Connection connection;

  private SurveyQueries(Table table, Connection connection) {
    this.table = table;
    this.connection = connection;
  }

  /** Runs an action on one of the store's own connections. */
  public interface Calls {
    /**
     * Returns the action's result.
     *
     * @param what completes the sentence "could not ..."
     */
    <T> T run(String what, Action<T> action);
  }

  /**
   * A search in a range of an index.
   *
   * @param range the clauses from {@code from} to {@code order by}, with the queue as a parameter
   * @param order the column by which the range is ordered
   * @param condition what a row of the range must satisfy
   */
  public record Scan(String range, String order, String condition) {}

  /** The SQL of an engine. The first parameter of each statement is the queue. */
  public interface Table {
    /** Returns the columns of {@code synod_task} that the other parts use. */
    String storedColumns();

    /**
     * Returns a select list with {@code seq}, {@code task_id}, {@code task_key}, {@code
     * state_name}, {@code attempts}, {@code token}, {@code note}, {@code in_line}, and the instants
     * {@code added_micros}, {@code due_micros} and {@code now_micros} since 1970.
     */
    String columns();

    /**
     * Returns the searches for a kind of task. The range of the first contains all such tasks. The
     * others are tried if that range is too long.
     */
    List<Scan> scans(Kind kind);

    /** Returns the clauses that select a task, with its ID as the second parameter. */
    String byId();

    /** Returns the range of a key's tasks in their order, with the key as the second parameter. */
    String line();

    /** Returns a query with at most one row for {@link SurveyRows#overdue}, in microseconds. */
    String overdue();

    /** Returns such a query for {@link SurveyRows#sinceCompletion}. */
    String sinceCompletion();

    /** Lists the queues. */
    List<String> queues(Connection connection) throws SQLException;

    /** Summarizes a queue. */
    QueueStatistics statistics(Connection connection, String queue) throws SQLException;
  }

  /**
   * Returns the survey of a table.
   *
   * @param transactions runs each action in one transaction at READ COMMITTED
   */
  public static TaskSurvey survey(Table table, Calls transactions) {
    return SurveyRows.survey(
        new Source() {
          @Override
          public <T> T read(Work<T> work) {
            return transactions.run(
                "survey the tasks", connection -> work.run(new SurveyQueries(table, connection)));
          }
        });
  }

  @Override
  public List<String> queues() throws SQLException {
    return table.queues(connection);
  }

  @Override
  public QueueStatistics statistics(String queue) throws SQLException {
    return table.statistics(connection, queue);
  }

  private record Counts(long examined, long matching) {}

  @Override
  public Found<SurveyedTask> search(String queue, Kind kind, int most) throws SQLException {
    Map<Long, SurveyedTask> found = new LinkedHashMap<>();
    long count = 0;
    List<Scan> scans = table.scans(kind);
    for (Scan scan : scans) {
      String rows = " from (select %s %s limit ?) t".formatted(table.storedColumns(), scan.range());
      String counting = "select count(*), count(case when " + scan.condition() + " then 1 end)";
      Sql.Reader<Counts> reader = row -> new Counts(row.getLong(1), row.getLong(2));
      Counts counts =
          Sql.query(connection, counting + rows, reader, queue, MAX_EXAMINED + 1).getFirst();
      if (counts.matching() > 0) {
        String clauses =
            "%s where %s order by %s limit ?".formatted(rows, scan.condition(), scan.order());
        select(queue, clauses, queue, MAX_EXAMINED + 1, most)
            .forEach(task -> found.put(task.sequence(), task));
      }
      // If the list is short, its length is the more recent count.
      count = found.size() < most ? found.size() : Math.max(found.size(), counts.matching());
      if (counts.examined() <= MAX_EXAMINED && scan.equals(scans.getFirst())) {
        return new Found<>(List.copyOf(found.values()), count, true);
      }
    }
    List<SurveyedTask> first = found.values().stream().limit(most).toList();
    return new Found<>(first, Math.min(count, MAX_EXAMINED), false);
  }

  @Override
  public Optional<Duration> overdue(String queue) throws SQLException {
    return time(table.overdue(), queue);
  }

  @Override
  public Optional<Duration> sinceCompletion(String queue) throws SQLException {
    return time(table.sinceCompletion(), queue);
  }

  private Optional<Duration> time(String sql, String queue) throws SQLException {
    return Sql.numbers(connection, sql, queue).stream().findFirst().map(TaskTable::duration);
  }

  @Override
  public Optional<SurveyedTask> find(String queue, String id) throws SQLException {
    return select(queue, table.byId(), queue, id).stream().findFirst();
  }

  @Override
  public Optional<SurveyedTask> first(String queue, String key) throws SQLException {
    return select(queue, table.line() + " limit 1", queue, key).stream().findFirst();
  }

  @Override
  public long lineLength(String queue, String key, int most) throws SQLException {
    String sql = "select count(*) from (select seq " + table.line() + " limit ?) t";
    return Sql.numbers(connection, sql, queue, key, most).getFirst();
  }

  private List<SurveyedTask> select(String queue, String clauses, Object... parameters)
      throws SQLException {
    String sql = "select " + table.columns() + " " + clauses;
    return Sql.query(connection, sql, row -> task(queue, row), parameters);
  }

  private static SurveyedTask task(String queue, ResultSet row) throws SQLException {
    TaskState state = TaskState.valueOf(row.getString("state_name"));
    boolean timed = state == TaskState.WAITING || state == TaskState.RUNNING;
    long now = row.getLong("now_micros");
    long added = row.getLong("added_micros");
    // Every engine keeps its tokens at the database's clock, so a token is the time of its claim.
    long token = row.getLong("token");
    boolean isTime = token >= added - TOKEN_LAG_MICROS && token <= now + TOKEN_LAG_MICROS;
    return new SurveyedTask(
        queue,
        Sql.text(row, "task_id"),
        Sql.textOrNull(row, "task_key"),
        row.getLong("seq"),
        state,
        row.getInt("attempts"),
        token,
        duration(now - added),
        duration(timed ? row.getLong("due_micros") - now : 0),
        isTime ? Optional.of(duration(now - token)) : Optional.empty(),
        state == TaskState.DEAD && row.getBoolean("in_line"),
        Objects.requireNonNullElse(Sql.textOrNull(row, "note"), ""));
  }
}
