package dev.synod.patterns.schedule;

import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.schedule.StoredSchedules.Row;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.task.StoredPayload;
import dev.synod.patterns.task.TaskQueues;
import java.util.Objects;
import java.util.Optional;

/**
 * The schedules that the application creates at run time for one queue, such as one per customer.
 * They are stored until they are removed. A handler obtains the scheduled time with {@link
 * Occurrence#of}. This class is thread-safe.
 *
 * <p>Each change commits by itself, outside the caller's transaction. After a {@link
 * dev.synod.patterns.store.StoreException} it may have been applied, and it is safe to repeat.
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

  QueueSchedules(TaskQueues queues, Scheduler scheduler, String queue, ResultCodec<T> codec) {
    this.queues = queues;
    this.store = queues.runtime().store();
    this.scheduler = scheduler;
    this.queue = queue;
    this.codec = codec;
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
    boolean done;
    do {
      done = tryPut(name, definition, stored);
    } while (!done);
    Declarations.noteInSimulation(name, false);
    scheduler.wake();
  }

  private boolean tryPut(String name, Definition definition, Bytes payload) {
    StoredSchedules table = StoredSchedules.read(store);
    Row<ScheduleState> row = table.schedules().get(name);
    if (row == null) {
      checkRoom(table, name);
      ScheduleState first =
          ScheduleState.create(name, queue, Optional.of(payload), definition, table.now());
      return StoredSchedules.replace(store, 0, first, Optional.empty());
    }
    ScheduleState state = owned(row);
    Transition change = new Transition(state.withPayload(payload), table.now());
    if (!state.definition().equals(definition)) {
      change.redefine(definition);
    }
    return change.state().equals(state) || change.commit(queues, row.revision());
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
   * Removes a schedule. No occurrence is enqueued after this method returns, but those that have
   * been enqueued still run.
   *
   * @return false if the schedule did not exist
   */
  public boolean remove(String id) {
    String name = nameOf(id);
    while (true) {
      Row<ScheduleState> row = StoredSchedules.read(store).schedules().get(name);
      if (row == null) {
        return false;
      }
      if (row.value().isPresent()) {
        owned(row);
      }
      if (StoredSchedules.delete(store, row)) {
        return true;
      }
    }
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
