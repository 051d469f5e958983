package dev.synod.patterns.task;

import dev.synod.patterns.host.SimulationHook;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Associates the {@link Task} of a handler with its run ID, for as long as the instance is
 * reachable. A further component would break the record patterns of existing programs, and a
 * thread-local value would not reach the threads that a handler starts.
 */
final class RunIds {

  private static final Map<Instance, String> IDS = new ConcurrentHashMap<>();
  private static final ReferenceQueue<Task> UNREACHABLE = new ReferenceQueue<>();

  /** Compares by identity, because the tasks of two databases can have equal components. */
  private static final class Instance extends WeakReference<Task> {
    private final int hash;

    Instance(Task task, @Nullable ReferenceQueue<Task> queue) {
      super(task, queue);
      this.hash = task.hashCode();
    }

    @Override
    public boolean equals(@Nullable Object other) {
      Task task = get();
      return this == other || (task != null && other instanceof Instance it && it.refersTo(task));
    }

    @Override
    public int hashCode() {
      return hash;
    }
  }

  private RunIds() {}

  static void register(Task task, String id) {
    SimulationHook.ProcessHost process = SimulationHook.current();
    if (process != null) {

      // The steps of a simulated run must not depend on the garbage collector.
      process.counterpart(task, String.class, () -> id);
      return;
    }
    for (var gone = UNREACHABLE.poll(); gone instanceof Instance it; gone = UNREACHABLE.poll()) {
      IDS.remove(it);
    }
    IDS.put(new Instance(task, UNREACHABLE), id);
  }

  static Optional<String> of(Task task) {
    SimulationHook.ProcessHost process = SimulationHook.current();
    if (process != null) {
      return Optional.of(process.counterpart(task, String.class, () -> ""))
          .filter(id -> !id.isEmpty());
    }
    try {
      return Optional.ofNullable(IDS.get(new Instance(task, null)));
    } finally {
      Reference.reachabilityFence(task);
    }
  }
}
