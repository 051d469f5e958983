package dev.synod.stores.jdbc;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.queue.QueueStatistics;
import dev.synod.patterns.queue.SurveyRows.Kind;
import dev.synod.patterns.queue.TaskSurvey;
import dev.synod.stores.jdbc.Dialect.Action;
import dev.synod.stores.jdbc.SurveyQueries.Scan;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * The SQL of a {@link TaskSurvey} that H2, MariaDB and MySQL share.
 *
 * @param byId the clauses that select a task from {@code synod_task}, given its queue and its ID
 * @param descending whether the engine can read an index backward
 */
@Internal
public record SurveyTable(TaskTable table, String byId, boolean descending)
    implements SurveyQueries.Table {

  /**
   * Returns the survey.
   *
   * @param calls provides a connection with auto-commit, whose next transaction is READ COMMITTED
   */
  public TaskSurvey survey(SurveyQueries.Calls calls) {
    return SurveyQueries.survey(
        this,
        new SurveyQueries.Calls() {
          @Override
          public <T> T run(String what, Action<T> action) {
            return calls.run(what, connection -> inTransaction(connection, action));
          }
        });
  }

  private static <T> T inTransaction(Connection connection, Action<T> action) throws SQLException {
    connection.setAutoCommit(false);
    try {
      return action.run(connection);
    } finally {
      if (!connection.isClosed()) {
        connection.rollback();
        connection.setAutoCommit(true);
      }
    }
  }

  @Override
  public String storedColumns() {
    return "seq, task_id, task_key, line_key, state, attempts, token, note, added_at, since,"
        + " due_at";
  }

  @Override
  public String columns() {
    return "seq, task_id, task_key, state as state_name, attempts, token, note,"
        + " line_key is not null as in_line, added_at as added_micros, due_at as due_micros, "
        + table.now()
        + " as now_micros";
  }

  @Override
  public List<Scan> scans(Kind kind) {
    String returned = "state = 'WAITING' and token > 0";
    return switch (kind) {
      case RUNNING -> List.of(new Scan(inState("RUNNING"), "seq", "true"));
      case DEAD -> List.of(new Scan(inState("DEAD"), "seq", "true"));
      case BLOCKING -> List.of(new Scan(inState("DEAD"), "seq", "line_key is not null"));
      case DELAYED -> List.of(new Scan(waitingSince(">"), "since", "true"));
      // Behind a long line of one key, the failing tasks are those that are due next.
      case RETURNED ->
          List.of(
              new Scan(waitingSince("<="), "since", returned),
              new Scan(waking("> " + table.now()), "due_at", returned));
    };
  }

  private String range(String index, String condition, String order) {
    return "from synod_task %s where queue = ? and %s order by queue, %s"
        .formatted(table.index(index), condition, order);
  }

  private String inState(String state) {
    return range("state", "state = '" + state + "'", "state, seq");
  }

  private String waitingSince(String comparison) {
    String condition = "state = 'WAITING' and since " + comparison + " " + table.now();
    return range("since", condition, "state, since");
  }

  private String waking(String comparison) {
    return range("wake", "wake_at " + comparison, "wake_at, seq");
  }

  @Override
  public String line() {
    return range("line", "line_key = ?", "line_key, follows, seq");
  }

  @Override
  public String overdue() {
    return "select %s - wake_at %s limit 1"
        .formatted(table.now(), waking("between 0 and " + table.now()));
  }

  /** Without a backward scan, the first completion in the last ten seconds has to do. */
  @Override
  public String sinceCompletion() {
    String latest =
        descending
            ? " order by queue desc, state desc, since desc"
            : " and since >= " + table.now() + " - 10000000 order by queue, state, since";
    return "select %s - since from synod_task %s where queue = ? and state = 'COMPLETED'%s limit 1"
        .formatted(table.now(), table.index("since"), latest);
  }

  @Override
  public List<String> queues(Connection connection) throws SQLException {
    return table.queues(connection);
  }

  @Override
  public QueueStatistics statistics(Connection connection, String queue) throws SQLException {
    return table.statistics(connection, queue);
  }
}
