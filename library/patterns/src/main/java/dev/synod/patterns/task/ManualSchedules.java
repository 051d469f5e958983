package dev.synod.patterns.task;

import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.ScheduleTable;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.work.Mutex;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The schedules of {@link TestTasks}. They stay in memory, because a stored state from the future
 * would make the real application skip its runs until then. A change in a transaction stores a
 * canceled task as a marker, and takes effect for the readers that can see the marker.
 */
final class ManualSchedules implements ScheduleTable {
  private static final String MARKERS = "synod/test-schedules";

  private final Shared shared;
  private final @Nullable Connection transaction;

  private record Change(String name, Optional<Entry> entry, String marker) {
    void applyTo(Map<String, Entry> table) {
      entry.ifPresentOrElse(value -> table.put(name, value), () -> table.remove(name));
    }
  }

  private record Shared(
      ManualTime time,
      TaskStore store,
      Consumer<NewTask> addCommitted,
      Mutex mutex,
      Map<String, Entry> entries,
      List<Change> uncommitted,
      AtomicLong revisions) {}

  /**
   * Creates an empty table. The store must record the added tasks, so that a reset deletes them.
   */
  ManualSchedules(ManualTime time, TaskStore store, Consumer<NewTask> addCommitted) {
    this(
        new Shared(
            time,
            store,
            addCommitted,
            new Mutex(),
            new TreeMap<>(),
            new ArrayList<>(),
            new AtomicLong()),
        null);
  }

  private ManualSchedules(Shared shared, @Nullable Connection transaction) {
    this.shared = shared;
    this.transaction = transaction;
  }

  @Override
  public ScheduleTable in(Connection connection) {
    return new ManualSchedules(shared, connection);
  }

  @Override
  public Snapshot read() {
    return new Snapshot(
        shared.time().now(), shared.mutex().locked(() -> List.copyOf(visible().values())));
  }

  private Map<String, Entry> visible() {
    Map<String, Entry> seen =
        transaction == null ? shared.entries() : new TreeMap<>(shared.entries());
    for (Change change : List.copyOf(shared.uncommitted())) {
      if (transaction == null && shared.store().find(MARKERS, change.marker()).isPresent()) {
        change.applyTo(seen);
        shared.uncommitted().remove(change);
      } else if (transaction != null
          && shared.store().find(transaction, MARKERS, change.marker()).isPresent()) {
        change.applyTo(seen);
      }
    }
    return seen;
  }

  @Override
  public boolean replace(String name, long revision, Bytes state, Optional<NewTask> task) {
    return write(name, revision, Optional.of(state), task);
  }

  @Override
  public boolean delete(String name, long revision) {
    return revision != 0 && write(name, revision, Optional.empty(), Optional.empty());
  }

  private boolean write(String name, long revision, Optional<Bytes> state, Optional<NewTask> task) {
    return shared
        .mutex()
        .locked(() -> {
          if (Optional.ofNullable(visible().get(name)).map(Entry::revision).orElse(0L)
              != revision) {
            return false;
          }
          long next = shared.revisions().incrementAndGet();
          String marker = shared.time().now() + "/" + next;
          Change change =
              new Change(name, state.map(bytes -> new Entry(name, next, bytes)), marker);
          if (transaction == null) {
            task.ifPresent(shared.addCommitted());
            change.applyTo(shared.entries());
            return true;
          }
          List<NewTask> tasks = new ArrayList<>(task.stream().toList());
          tasks.add(new NewTask(MARKERS, marker, null, Bytes.EMPTY, Duration.ZERO));
          shared.store().add(transaction, tasks);
          shared.store().cancel(transaction, MARKERS, marker);
          return shared.uncommitted().add(change);
        });
  }

  void clear() {
    shared
        .mutex()
        .locked(() -> {
          shared.entries().clear();
          shared.uncommitted().clear();
          return true;
        });
  }
}
