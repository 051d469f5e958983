package dev.synod.stores.jdbc;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.ScheduleTable;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.store.Bytes;
import dev.synod.stores.jdbc.Dialect.Action;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The table {@code synod_task_schedule} of H2, MariaDB and MySQL. A deleted schedule keeps its row,
 * with a null state, so that its revisions are never reused.
 */
@Internal
public final class JdbcSchedules implements ScheduleTable {
  private static final String FEATURES = "Recurring tasks";

  private final Runner runner;
  private final Action<?> readCommitted;
  private final Replacement replacement;
  private final TaskControl control;
  private final CommitBarrier barrier;
  private final Optional<Joining> joining;

  /** Present in a view of a caller's transaction. */
  private final Optional<Joining> joined;

  /** Runs the calls of a store. */
  public interface Runner {
    /** Runs an action on a borrowed connection with auto-commit. */
    <T> T own(String what, Action<T> action);
  }

  /** Runs the calls of a store in a caller's transaction. */
  public interface JoinedRunner {
    /** Runs an action on the caller's connection. */
    <T> T joined(String what, Connection connection, Action<T> action);
  }

  /**
   * How a store works in a caller's transaction.
   *
   * @param now the expression for the time there
   * @param lock adds the row of the name in its parameter with revision 0, or raises its revision,
   *     which makes the current row visible in the transaction's snapshot
   */
  public record Joining(TaskStore store, JoinedRunner runner, String now, String lock) {}

  /** The one statement that differs between the databases. */
  public interface Replacement {
    /**
     * Replaces a state and adds a task, in one call to the server.
     *
     * @param change has the revision that was read, and the new state
     */
    boolean run(Connection connection, Entry change, Optional<NewTask> task) throws SQLException;
  }

  /**
   * Creates an instance.
   *
   * @param readCommitted makes the next statement read only committed rows
   */
  public JdbcSchedules(
      Runner runner,
      Action<?> readCommitted,
      Replacement replacement,
      TaskControl control,
      CommitBarrier barrier) {
    this(runner, readCommitted, replacement, control, barrier, Optional.empty(), Optional.empty());
  }

  private JdbcSchedules(
      Runner runner,
      Action<?> readCommitted,
      Replacement replacement,
      TaskControl control,
      CommitBarrier barrier,
      Optional<Joining> joining,
      Optional<Joining> joined) {
    this.joining = joining;
    this.joined = joined;
    this.runner = runner;
    this.readCommitted = readCommitted;
    this.replacement = replacement;
    this.control = control;
    this.barrier = barrier;
  }

  /** Returns a copy that can join a caller's transaction. */
  public JdbcSchedules joining(Joining how) {
    return new JdbcSchedules(
        runner, readCommitted, replacement, control, barrier, Optional.of(how), joined);
  }

  @Override
  public ScheduleTable in(Connection transaction) {
    if (joining.isEmpty()) {
      return ScheduleTable.super.in(transaction);
    }
    Joining how = joining.get();
    Runner inTransaction =
        new Runner() {
          @Override
          public <T> T own(String what, Action<T> action) {
            return how.runner().joined(what, transaction, action);
          }
        };
    return new JdbcSchedules(
        inTransaction,
        connection -> true,
        (connection, change, task) -> replaceJoined(how, connection, change, task),
        control,
        barrier,
        joining,
        joining);
  }

  /** The store's own replacement would commit the caller's transaction. */
  private static boolean replaceJoined(
      Joining joining, Connection connection, Entry change, Optional<NewTask> task)
      throws SQLException {
    String sql =
        ("update synod_task_schedule set state = ?, revision = greatest(revision + 1, %s)"
                + " where name = ? and case when state is null then 0 else revision end = ?")
            .formatted(joining.now());
    boolean replaced =
        Sql.update(connection, sql, change.state().toArray(), change.name(), change.revision()) > 0;
    task.filter(added -> replaced)
        .ifPresent(added -> joining.store().add(connection, List.of(added)));
    return replaced;
  }

  @Override
  public Snapshot readForUpdate(String name) {
    if (joined.isPresent()) {
      NewTask.checkQueue(name);
      own("lock a schedule", connection -> lock(joined.get(), connection, name));
    }
    return read();
  }

  private static boolean lock(Joining joining, Connection connection, String name)
      throws SQLException {
    try {
      return Sql.update(connection, joining.lock(), name) > 0;
    } catch (SQLIntegrityConstraintViolationException addedMeanwhile) {
      return false; // The revision still guards the change.
    }
  }

  @Override
  public Snapshot read() {
    // The outer join returns the time even if there are no schedules.
    String sql =
        ("select c.now_micros, s.name, s.revision, s.state from (select %s as now_micros) c"
                + " left join synod_task_schedule s on s.state is not null order by s.name")
            .formatted(joined.map(Joining::now).orElse(control.table().now()));
    List<Snapshot> rows =
        own(
            "read the schedules",
            connection -> {
              readCommitted.run(connection);
              return Sql.query(connection, sql, JdbcSchedules::snapshot);
            });
    return new Snapshot(
        rows.getFirst().now(), rows.stream().flatMap(row -> row.entries().stream()).toList());
  }

  private static Snapshot snapshot(ResultSet row) throws SQLException {
    Instant now = Instant.EPOCH.plus(TaskTable.duration(row.getLong("now_micros")));
    String name = Sql.textOrNull(row, "name");
    if (name == null) {
      return new Snapshot(now, List.of());
    }
    Bytes state = Bytes.of(row.getBytes("state"));
    return new Snapshot(now, List.of(new Entry(name, row.getLong("revision"), state)));
  }

  @Override
  public boolean replace(String name, long revision, Bytes state, Optional<NewTask> task) {
    NewTask.checkQueue(name);
    if (state.size() > MAX_STATE_BYTES) {
      throw new IllegalArgumentException(
          "the state of the schedule '%s' has %s bytes, expected at most %s"
              .formatted(name, state.size(), MAX_STATE_BYTES));
    }
    return own(
        "replace a schedule",
        barrier.change(connection -> {
          if (revision == 0) {
            Sql.insertIfAbsent(
                connection,
                "select 1 from synod_task_schedule where name = ?",
                "insert into synod_task_schedule (name, revision) values (?, 0)",
                name);
          }
          return replacement.run(connection, new Entry(name, revision, state), task);
        }));
  }

  @Override
  public boolean delete(String name, long revision) {
    String sql =
        "update synod_task_schedule set state = null"
            + " where name = ? and revision = ? and state is not null";
    return own(
        "delete a schedule",
        barrier.change(connection -> Sql.update(connection, sql, name, revision) > 0));
  }

  private <T> T own(String what, Action<T> action) {
    return runner.own(
        what,
        connection -> {
          control.upgrade().require(connection, FEATURES);
          return action.run(connection);
        });
  }
}
