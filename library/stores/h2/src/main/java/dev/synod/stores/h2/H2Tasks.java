package dev.synod.stores.h2;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.queue.Dispatch;
import dev.synod.patterns.queue.Lane;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.Outlook;
import dev.synod.patterns.queue.Pause;
import dev.synod.patterns.queue.Poll;
import dev.synod.patterns.queue.QueueStatistics;
import dev.synod.patterns.queue.ScheduleTable;
import dev.synod.patterns.queue.StoredTask;
import dev.synod.patterns.queue.TaskEditor;
import dev.synod.patterns.queue.TaskLease;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.queue.TaskSurvey;
import dev.synod.patterns.store.StoreException;
import dev.synod.stores.jdbc.CommitBarrier;
import dev.synod.stores.jdbc.Dialect.Action;
import dev.synod.stores.jdbc.HandlerConnection;
import dev.synod.stores.jdbc.JdbcSchedules;
import dev.synod.stores.jdbc.Schema;
import dev.synod.stores.jdbc.SchemaScript;
import dev.synod.stores.jdbc.Sql;
import dev.synod.stores.jdbc.SqlTaskEditor;
import dev.synod.stores.jdbc.SurveyTable;
import dev.synod.stores.jdbc.TaskCalls;
import dev.synod.stores.jdbc.TaskControl;
import dev.synod.stores.jdbc.TaskTable;
import dev.synod.stores.jdbc.TaskUpgrade;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.sql.DataSource;

/**
 * Task queues in the application's H2 database, which can be in memory, in a file or on a server.
 *
 * <p>Tasks are as durable as the application's own rows. The package documentation lists the known
 * issues of H2. Open a file with {@code WRITE_DELAY=0} and the {@code async:} file system: workers
 * interrupt their handlers after a timeout, and with the default file system an interrupt can close
 * the database for all threads. H2 sends no notifications, so workers in other processes find a
 * task at their next poll.
 */
public final class H2Tasks implements TaskStore {
  private static final String DUPLICATE_KEY = "23505";

  /** For the caller's transaction, in which {@code current_timestamp} stands still. */
  private static final TaskTable JOINED =
      new TaskTable(
          "@synod_now", H2Poll.TABLE.payload(), H2Poll.TABLE.hint(), H2Poll.TABLE.bySequence());

  private static final String BY_ID = "where task_id = ? and queue = ?";

  /** An uncommitted row of a transaction. No queue has a name that starts with a zero byte. */
  private static final String MARK = "merge into synod_task_queue (queue, token) values (?, 0)";

  private static final String UNMARK = "delete from synod_task_queue where queue = ?";

  private static final String TABLES = "select 1 from synod_task t, synod_task_queue q where false";

  private final TaskCalls calls;
  private final CommitBarrier barrier;
  private final H2Additions additions;
  private final TaskUpgrade upgrade;
  private final TaskControl control;

  private H2Tasks(DataSource connections, Schema schema, CommitBarrier barrier) {
    this.barrier = barrier;
    this.additions = new H2Additions(schema);
    this.upgrade = new TaskUpgrade(H2Upgrade.ENGINE, session -> H2Upgrade.probe(session, schema));
    this.control = new TaskControl(H2Poll.TABLE, upgrade);
    this.calls =
        new TaskCalls(connections, schema, H2Dialect.ERRORS, BorrowedSessions::isInTransaction);
  }

  /**
   * Opens the task tables in the default schema. They must exist; see {@link #createSchema}.
   *
   * @throws IllegalArgumentException if the database is in a file, and its version or write delay
   *     can lose acknowledged commits
   * @throws StoreException if the tables are missing or the database does not respond
   */
  public static H2Tasks over(DataSource connections) {
    return over(connections, Schema.DEFAULT);
  }

  /**
   * Opens the task tables in the given schema.
   *
   * @see #over(DataSource)
   */
  public static H2Tasks over(DataSource connections, Schema schema) {
    return checked(new H2Tasks(connections, schema, new CommitBarrier(H2Tasks::write)));
  }

  /** Opens the task tables for an operator's lists and lookups, which then write nothing. */
  @Internal
  public static TaskStore forListing(DataSource connections, Schema schema) {
    return checked(new H2Tasks(connections, schema, CommitBarrier.NONE));
  }

  private static H2Tasks checked(H2Tasks tasks) {
    tasks.own(
        "read the task tables (create them with H2Tasks.createSchema or the migration in"
            + " db/synod/tasks/h2, and grant access to them)",
        connection -> Sql.numbers(connection, TABLES));
    tasks.own(
        "check its settings",
        connection -> {
          H2Schema.checkCommits(connection);
          return true;
        });
    return tasks;
  }

  /**
   * Creates the task tables in the default schema, if they do not exist.
   *
   * @throws StoreException if they cannot be created
   */
  public static void createSchema(DataSource connections) {
    createSchema(connections, Schema.DEFAULT);
  }

  /**
   * Creates the given schema and the task tables, or upgrades them. If they are up to date, this
   * method runs no DDL. An upgrade that fails is logged, and left out.
   *
   * @throws StoreException if they cannot be created
   */
  public static void createSchema(DataSource connections, Schema schema) {
    String script = SchemaScript.beside(H2Tasks.class, "/db/synod/tasks/h2/R__synod_tasks.sql");
    H2Tasks tasks = new H2Tasks(connections, schema, CommitBarrier.NONE);
    tasks.own("create the task tables", c -> H2Schema.create(c, schema, script));
    TaskUpgrade.attempt(
        H2Upgrade.ENGINE, () -> tasks.own("upgrade the tables", c -> H2Upgrade.run(c, schema)));
  }

  @Override
  public List<Boolean> add(Connection connection, List<NewTask> tasks) {
    return add(connection, tasks, Lane.DEFAULT);
  }

  @Override
  public List<Boolean> add(Connection connection, List<NewTask> tasks, Lane lane) {
    return joined(
        "add tasks",
        connection,
        barrier.additions(session -> {
          upgrade.requireFor(session, lane);
          return additions.add(session, tasks, lane);
        }));
  }

  static boolean isDuplicate(SQLException failure) {
    return DUPLICATE_KEY.equals(failure.getSQLState());
  }

  @Override
  public boolean cancel(Connection connection, String queue, String id) {
    return joined(
        "cancel a task",
        connection,
        barrier.change(session -> {
          List<Long> found = Sql.numbers(session, "select seq from synod_task " + BY_ID, id, queue);
          return !found.isEmpty()
              && Sql.update(session, JOINED.cancellation(), found.getFirst()) > 0;
        }));
  }

  /**
   * {@inheritDoc} Above READ COMMITTED, a task that is not in the transaction's snapshot is looked
   * up on a second connection.
   */
  @Override
  public Optional<StoredTask> find(Connection connection, String queue, String id) {
    return joined(
        "read a task",
        connection,
        session -> {
          Optional<StoredTask> found = lookUp(JOINED, queue, id).run(session);
          boolean current =
              found.isPresent()
                  || session.getAutoCommit()
                  || session.getTransactionIsolation() <= Connection.TRANSACTION_READ_COMMITTED;
          return current ? found : find(queue, id);
        });
  }

  @Override
  public Optional<StoredTask> find(String queue, String id) {
    return own("read a task", lookUp(H2Poll.TABLE, queue, id));
  }

  @Override
  public Optional<Lane> laneOf(String queue, String id) {
    return own(
        "read a task",
        barrier.after(
            session -> TaskTable.laneOf(session, upgrade.isPresentNow(session), BY_ID, id, queue),
            Optional::isPresent));
  }

  private Action<Optional<StoredTask>> lookUp(TaskTable table, String queue, String id) {
    return barrier.after(
        session -> table.select(session, BY_ID, id, queue).stream().findFirst(),
        Optional::isPresent);
  }

  /** Makes the transaction's commit wait until the earlier commits are in the file. */
  private static boolean write(Connection connection) throws SQLException {
    String mark = "\0session " + Sql.numbers(connection, "select session_id()").getFirst();
    try {
      Sql.update(connection, MARK, mark);
      return Sql.update(connection, UNMARK, mark) > 0;
    } catch (SQLException failure) {
      if (H2Rows.cannotWrite(failure)) {
        return false;
      }
      throw failure;
    }
  }

  @Override
  public void runHandler(Connection connection, TaskLease lease, TransactionWork<?> handler)
      throws Exception {
    // H2 cannot test for a savepoint without rolling back to it, so an uncommitted row marks the
    // transaction.
    String mark = "\0" + lease.sequence() + "/" + lease.token();
    calls.joined("begin a handler", connection, session -> Sql.update(session, MARK, mark));
    HandlerConnection.lend(connection, handler);
    if (!calls.joined(
        "check a handler's transaction",
        connection,
        session -> Sql.update(session, UNMARK, mark) > 0)) {
      throw HandlerConnection.ended();
    }
  }

  @Override
  public boolean complete(Connection connection, String queue, TaskLease lease) {
    return joined(
        "complete a task",
        connection,
        barrier.change(session ->
            Sql.update(session, JOINED.completion(), lease.sequence(), lease.token(), queue) > 0));
  }

  @Override
  public boolean annotate(String queue, TaskLease lease, String note) {
    return own(
        "annotate a task",
        barrier.change(session -> H2Poll.TABLE.annotate(session, queue, lease, note)));
  }

  @Override
  public <R> R transaction(TransactionWork<R> work) throws Exception {
    return calls.transaction(work);
  }

  @Override
  public Poll.Response poll(Poll request) {
    return dispatch(Dispatch.of(request)).response();
  }

  @Override
  public Dispatch.Result dispatch(Dispatch request) {
    return own(
        "poll for tasks",
        barrier.dispatch(
            session -> H2Poll.dispatch(session, control.isUpgradedFor(session, request), request)));
  }

  @Override
  public Map<String, Outlook> outlook(List<String> queues) {
    return own("look for tasks", session -> control.outlook(session, queues));
  }

  @Override
  public boolean pause(String queue, String note) {
    return own("pause a queue", barrier.change(session -> control.pause(session, queue, note)));
  }

  @Override
  public boolean resume(String queue) {
    return own("resume a queue", barrier.change(session -> control.resume(session, queue)));
  }

  @Override
  public List<Pause> pauses() {
    return own("list the paused queues", control::pauses);
  }

  @Override
  public ScheduleTable schedules() {
    JdbcSchedules.Joining joining =
        new JdbcSchedules.Joining(this, this::joined, JOINED.now(), H2Additions.LOCK_SCHEDULE);
    return new JdbcSchedules(
            this::own, session -> true, additions::replaceSchedule, control, barrier)
        .joining(joining);
  }

  @Override
  public int cleanUp(String queue, Duration retention, int limit) {
    return own("delete tasks", session -> H2Poll.cleanUp(session, queue, retention, limit));
  }

  @Override
  public TaskSurvey survey() {
    String clauses = "from synod_task where task_id = ?2 and queue = ?1";
    return new SurveyTable(H2Poll.TABLE, clauses, false).survey(this::own);
  }

  @Override
  public List<String> queues() {
    return own("list the queues", H2Poll.TABLE::queues);
  }

  @Override
  public QueueStatistics statistics(String queue) {
    return own("count tasks", session -> H2Poll.TABLE.statistics(session, queue));
  }

  @Override
  public List<StoredTask> list(String queue, TaskState state, long after, int limit) {
    return own("list tasks", session -> H2Poll.TABLE.list(session, queue, state, after, limit));
  }

  @Override
  public boolean resolve(StoredTask seen, Resolution resolution, String note) {
    return own(
        "resolve a task",
        barrier.change(session -> H2Poll.TABLE.resolve(session, seen, resolution, note)));
  }

  @Override
  public TaskEditor editor() {
    return SqlTaskEditor.of(this::own, H2Poll.TABLE, List.of("synod_task"));
  }

  @Override
  public void close() {
    calls.close();
  }

  private <T> T joined(String what, Connection connection, Action<T> action) {
    return calls.joined(
        what,
        connection,
        session -> {
          readClock(session);
          return action.run(session);
        });
  }

  private static void readClock(Connection connection) throws SQLException {
    for (int attempt = 1; ; attempt++) {
      try {
        Sql.update(connection, "set @synod_now = " + H2Rows.STATEMENT_START);
        return;
      } catch (SQLException failure) {
        if (attempt == H2Rows.READ_ATTEMPTS || !H2Rows.isRaceOfSessions(failure)) {
          throw failure;
        }
      }
    }
  }

  /** A poll must see what was committed before it got its lock, so it runs at READ COMMITTED. */
  private <T> T own(String what, Action<T> action) {
    return calls.own(
        what,
        connection -> {
          int isolation = connection.getTransactionIsolation();
          if (isolation == Connection.TRANSACTION_READ_COMMITTED) {
            return action.run(connection);
          }
          connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
          try {
            return action.run(connection);
          } finally {
            connection.setTransactionIsolation(isolation);
          }
        });
  }
}
