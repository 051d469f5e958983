package dev.synod.patterns.task;

import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.ScheduleTable;
import dev.synod.patterns.store.Bytes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The schedules of {@link TestTasks}. They stay in memory, because a stored state from the future
 * would make the real application skip its runs until then.
 */
final class ManualSchedules implements ScheduleTable {
  private final ManualTime time;
  private final Consumer<NewTask> add;
  private final Mutex mutex = new Mutex();
  private final Map<String, Entry> entries = new TreeMap<>();
  private long lastRevision;

  ManualSchedules(ManualTime time, Consumer<NewTask> add) {
    this.time = time;
    this.add = add;
  }

  @Override
  public Snapshot read() {
    return new Snapshot(time.now(), mutex.locked(() -> List.copyOf(entries.values())));
  }

  @Override
  public boolean replace(String name, long revision, Bytes state, Optional<NewTask> task) {
    return mutex.locked(() -> {
      if (revisionOf(name) != revision) {
        return false;
      }
      task.ifPresent(add);
      entries.put(name, new Entry(name, ++lastRevision, state));
      return true;
    });
  }

  @Override
  public boolean delete(String name, long revision) {
    return mutex.locked(() -> revisionOf(name) == revision && entries.remove(name) != null);
  }

  private long revisionOf(String name) {
    Entry entry = entries.get(name);
    return entry == null ? 0 : entry.revision();
  }

  void clear() {
    mutex.locked(() -> entries.keySet().removeIf(name -> true));
  }
}
