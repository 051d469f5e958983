package dev.synod.patterns.queue;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.store.Bytes;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The schedules of {@link MemoryTaskStore}, guarded by its lock. */
final class MemorySchedules implements ScheduleTable {
  private final MemoryTaskStore store;
  private final Map<String, Entry> entries = new TreeMap<>();

  /** The time of day at which the store was created. */
  private final Instant origin;

  private long lastRevision;

  MemorySchedules(MemoryTaskStore store, Host host) {
    this.store = store;
    this.origin = host.timeOfDay().orElse(Instant.EPOCH);
  }

  @Override
  public Snapshot read() {
    return store.locked(
        () -> new Snapshot(origin.plusNanos(store.now()), List.copyOf(entries.values())));
  }

  @Override
  public boolean replace(String name, long revision, Bytes state, Optional<NewTask> task) {
    Optional<Runnable> wakeUp =
        store.locked(() -> {
          if (revisionOf(name) != revision) {
            return Optional.empty();
          }
          entries.put(name, new Entry(name, ++lastRevision, state));
          return Optional.of(task.map(store::addCommitted).orElse(() -> {}));
        });
    wakeUp.ifPresent(Runnable::run);
    return wakeUp.isPresent();
  }

  @Override
  public boolean delete(String name, long revision) {
    return store.locked(() -> revisionOf(name) == revision && entries.remove(name) != null);
  }

  private long revisionOf(String name) {
    Entry entry = entries.get(name);
    return entry == null ? 0 : entry.revision();
  }
}
