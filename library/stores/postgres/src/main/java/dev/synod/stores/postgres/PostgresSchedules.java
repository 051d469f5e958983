package dev.synod.stores.postgres;

import static dev.synod.stores.jdbc.TaskTable.micros;

import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.ScheduleTable;
import dev.synod.patterns.store.Bytes;
import dev.synod.stores.jdbc.CommitBarrier;
import dev.synod.stores.jdbc.Dialect.Action;
import dev.synod.stores.jdbc.Sql;
import dev.synod.stores.jdbc.TaskUpgrade;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The table {@code synod_task_schedule}. Each change is one statement.
 *
 * @param onTask is told the queue of each task that has been added
 * @param transaction the caller's connection, or null to commit each change immediately
 */
record PostgresSchedules(
    TaskSession session,
    TaskUpgrade upgrade,
    TaskSequences sequences,
    CommitBarrier barrier,
    Consumer<String> onTask,
    @Nullable Connection transaction)
    implements ScheduleTable {

  private static final String FEATURE = "Recurring tasks";
  private static final String CLOCK =
      "select (date_part('epoch', clock_timestamp()) * 1000000)::bigint";
  private static final String ALL =
      "select name, revision, state from synod_task_schedule order by name";
  private static final String REPLACE =
      "select synod_task_reschedule(%1$s, ?, ?, %1$s, ?, ?, ?, ?) where %2$s = ?"
          .formatted(TaskRows.QUEUE, TaskSequences.SERVER);
  private static final String DELETE =
      "delete from synod_task_schedule where name = %s and revision = ? returning 1"
          .formatted(TaskRows.QUEUE);
  private static final String LOCK =
      "select 1 from synod_task_schedule where name = %s for update".formatted(TaskRows.QUEUE);

  @Override
  public ScheduleTable in(Connection connection) {
    return new PostgresSchedules(session, upgrade, sequences, barrier, onTask, connection);
  }

  @Override
  public Snapshot read() {
    return read(connection -> true);
  }

  @Override
  public Snapshot readForUpdate(String name) {
    return transaction == null ? read() : read(connection -> Sql.numbers(connection, LOCK, name));
  }

  private Snapshot read(Action<?> first) {
    Action<Snapshot> read =
        connection -> {
          upgrade.require(connection, FEATURE);
          first.run(connection);
          Sql.Reader<Entry> reader =
              row -> new Entry(row.getString(1), row.getLong(2), Bytes.of(row.getBytes(3)));
          List<Entry> entries = Sql.query(connection, ALL, reader);
          long now = Sql.numbers(connection, CLOCK).getFirst();
          return new Snapshot(Instant.EPOCH.plus(now, ChronoUnit.MICROS), entries);
        };
    String what = "read the schedules";
    return transaction == null
        ? session.readCommitted(what, read)
        : session.joined(what, transaction, read);
  }

  @Override
  public boolean replace(String name, long revision, Bytes state, Optional<NewTask> task) {
    boolean replaced =
        change(
            "change a schedule",
            connection -> {
              TaskSequences.Addition addition =
                  server -> replace(connection, name, revision, state, task, server);
              return sequences.checked(connection, addition).getFirst() == 1;
            });
    task.filter(added -> replaced).ifPresent(added -> onTask.accept(added.queue()));
    return replaced;
  }

  private static List<Long> replace(
      Connection connection,
      String name,
      long revision,
      Bytes state,
      Optional<NewTask> task,
      long server)
      throws SQLException {
    @Nullable Object[] values = {
      name,
      revision,
      state.toArray(),
      task.map(NewTask::queue).orElse(null),
      task.map(NewTask::id).orElse(null),
      task.map(NewTask::key).orElse(null),
      task.map(added -> added.payload().toArray()).orElse(null),
      task.map(added -> micros(added.delay())).orElse(0L),
      server
    };
    return TaskRows.changes(connection, REPLACE, values);
  }

  @Override
  public boolean delete(String name, long revision) {
    return change("delete a schedule", c -> !TaskRows.changes(c, DELETE, name, revision).isEmpty());
  }

  private boolean change(String what, Action<Boolean> statement) {
    Action<Boolean> change =
        connection -> {
          upgrade.require(connection, FEATURE);
          return barrier.change(statement).run(connection);
        };
    return transaction == null
        ? session.own(what, change)
        : session.joined(what, transaction, change);
  }
}
