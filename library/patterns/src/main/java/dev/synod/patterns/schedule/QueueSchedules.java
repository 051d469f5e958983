package dev.synod.patterns.schedule;

import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.observation.SkippedOccurrences;
import dev.synod.patterns.queue.ScheduleTable;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.schedule.StoredSchedules.Row;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.task.StoredPayload;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.TaskTransactions;
import java.sql.Connection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The schedules that the application creates at run time for one queue, such as one per customer.
 * They are stored until they are removed. A handler obtains the scheduled time with {@link
 * Occurrence#of}, and its period with {@link RecurringTasks#periodOf}. This class is thread-safe.
 *
 * <p>With the Spring Boot starter, a change joins the current transaction as {@link
 * dev.synod.patterns.task.Tasks#add} does, or commits immediately if there is none. Without the
 * starter, it commits immediately unless you call {@link #in} first. After a {@link
 * dev.synod.patterns.store.StoreException}, roll the transaction back; a change is safe to repeat.
 *
 * @param <T> the payload type
 */
public final class QueueSchedules<T> {
  private static final int MAX_PAYLOAD_BYTES = 4_000;

  private final TaskQueues queues;
  private final TaskStore store;
  private final Scheduler scheduler;
  private final String queue;
  private final ResultCodec<T> codec;
  private final @Nullable Connection connection;

  QueueSchedules(
      TaskQueues queues,
      Scheduler scheduler,
      String queue,
      ResultCodec<T> codec,
      @Nullable Connection connection) {
    this.queues = queues;
    this.store = queues.runtime().store();
    this.scheduler = scheduler;
    this.queue = queue;
    this.codec = codec;
    this.connection = connection;
  }

  /** Returns a view that uses the given connection's transaction, and never ends or closes it. */
  public QueueSchedules<T> in(Connection transaction) {
    Objects.requireNonNull(transaction, "the connection is null");
    return new QueueSchedules<>(queues, scheduler, queue, codec, transaction);
  }

  /**
   * Creates or replaces the schedule {@code queue/id}. An equal schedule keeps its next occurrence.
   * Other processes notice the change within five seconds, and never enqueue by the old definition
   * after it.
   *
   * @param id letters, digits, dots, underscores, hyphens or slashes; the whole name has at most
   *     100 characters
   * @param payload the payload of each occurrence, at most 4,000 bytes when encoded
   * @throws IllegalStateException if there are {@link RecurringTasks#MAX_SCHEDULES} already, or if
   *     the name belongs to a declared schedule or another queue
   */
  public void put(String id, Schedule schedule, T payload) {
    String name = nameOf(id);
    Definition definition = schedule.checked();
    Bytes stored = StoredPayload.of(codec, Objects.requireNonNull(payload, "the payload is null"));
    if (stored.size() > MAX_PAYLOAD_BYTES) {
      throw new IllegalArgumentException(
          "the payload of schedule '%s' has %d bytes, expected at most %d"
              .formatted(name, stored.size(), MAX_PAYLOAD_BYTES));
    }
    List<SkippedOccurrences> skips =
        edit(name, (editor, table) -> tryPut(editor, table, definition, stored));
    Declarations.noteInSimulation(name, false);
    queues
        .runtime()
        .transactions()
        .afterCommit(() -> {
          skips.forEach(queues.runtime().observer()::happened);
          scheduler.wake();
        });
  }

  private <R> R edit(String name, BiFunction<ScheduleEditor, StoredSchedules, Optional<R>> change) {
    Function<ScheduleTable, R> work =
        table -> {
          ScheduleEditor editor = new ScheduleEditor(store, table, name);
          return editor.edit(stored -> change.apply(editor, stored));
        };
    TaskTransactions transactions = queues.runtime().transactions();
    if (connection != null) {
      return work.apply(store.schedules().in(connection));
    } else if (transactions.hasCurrent()) {
      return transactions.inCurrent(joined -> work.apply(store.schedules().in(joined)));
    }
    transactions.checkAlone();
    return work.apply(store.schedules());
  }

  /** Returns the occurrences that the change has skipped, or empty if it must be repeated. */
  private Optional<List<SkippedOccurrences>> tryPut(
      ScheduleEditor editor, StoredSchedules table, Definition definition, Bytes payload) {
    String name = editor.name();
    Row<ScheduleState> row = table.schedules().get(name);
    if (row == null) {
      checkRoom(table, name);
      ScheduleState first =
          ScheduleState.create(name, queue, Optional.of(payload), definition, table.now());
      return editor.replace(0, first, Optional.empty()) ? Optional.of(List.of()) : Optional.empty();
    }
    ScheduleState state = owned(row);
    Transition change = new Transition(state.withPayload(payload), table.now());
    if (!state.definition().equals(definition)) {
      change.redefine(definition);
    }
    boolean done =
        change.state().equals(state)
            || editor.replace(row.revision(), change.state(), Optional.empty());
    return done ? Optional.of(change.skips()) : Optional.empty();
  }

  private static void checkRoom(StoredSchedules table, String name) {
    long stored =
        table.schedules().values().stream()
            .filter(row -> row.value().filter(ScheduleState::isDeclaredInCode).isEmpty())
            .count();
    if (stored >= RecurringTasks.MAX_SCHEDULES) {
      throw new IllegalStateException(
          "cannot create schedule '%s': the limit of %d run-time schedules is reached;"
                  .formatted(name, RecurringTasks.MAX_SCHEDULES)
              + " let one recurring task add the tasks that are due");
    }
  }

  /**
   * Removes a schedule. No occurrence is enqueued after the removal commits, but those that have
   * been enqueued still run.
   *
   * @return false if the schedule did not exist
   */
  public boolean remove(String id) {
    String name = nameOf(id);
    return edit(
        name,
        (editor, table) -> {
          Row<ScheduleState> row = table.schedules().get(name);
          if (row == null) {
            return Optional.of(false);
          }
          if (row.value().isPresent()) {
            owned(row);
          }
          return editor.delete(row.revision()) ? Optional.of(true) : Optional.empty();
        });
  }

  private String nameOf(String id) {
    if (id.isEmpty()) {
      throw new IllegalArgumentException("the schedule ID is empty");
    }
    String name = queue + "/" + id;
    Declarations.checkName(name);
    return name;
  }

  private ScheduleState owned(Row<ScheduleState> row) {
    return row.value()
        .filter(state -> !state.isDeclaredInCode() && state.queue().equals(queue))
        .orElseThrow(() ->
            new IllegalStateException(
                "schedule '%s' is declared in code, belongs to another queue, or is unreadable"
                    .formatted(row.name())));
  }
}
