package dev.synod.patterns.schedule;

import dev.synod.patterns.host.SimulationHook;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.ScheduleTable;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.store.StoreException;
import java.util.Optional;
import java.util.function.Function;

/**
 * Changes one schedule for the application or an operator.
 *
 * @param table the store's table, or a view of it in the caller's transaction
 */
record ScheduleEditor(TaskStore store, ScheduleTable table, String name) {
  /** A transaction loses every attempt if its snapshot hides the schedule. */
  private static final int MAX_ATTEMPTS = 100;

  /** Reads the table and applies a change, which returns empty if another writer came first. */
  <R> R edit(Function<StoredSchedules, Optional<R>> change) {
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      Optional<R> result =
          change.apply(
              StoredSchedules.of(SimulationHook.callStore(store, () -> table.readForUpdate(name))));
      if (result.isPresent()) {
        return result.get();
      }
    }
    throw new StoreException(
        "another transaction has changed schedule '%s'; roll back and try again".formatted(name),
        true,
        null);
  }

  boolean replace(long revision, ScheduleState state, Optional<NewTask> task) {
    return SimulationHook.callStore(
        store, () -> table.replace(name, revision, StateFormat.encode(state), task));
  }

  boolean delete(long revision) {
    return SimulationHook.callStore(store, () -> table.delete(name, revision));
  }
}
