package dev.synod.patterns.work;

import dev.synod.patterns.host.SimulationHook;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Associates the {@code Task} or {@code StepKey} that an attempt receives with the attempt's keys,
 * for as long as the instance is reachable. A further component would break the record patterns of
 * existing programs, and a thread-local value would not reach the threads that the attempt starts.
 */
final class KeyHolders {

  private static final Map<Instance, TakenKeys> KEYS = new ConcurrentHashMap<>();
  private static final ReferenceQueue<Record> UNREACHABLE = new ReferenceQueue<>();

  /** Compares by identity, because the holders of two attempts can have equal components. */
  private static final class Instance extends WeakReference<Record> {
    private final int hash;

    Instance(Record holder, @Nullable ReferenceQueue<Record> queue) {
      super(holder, queue);
      this.hash = holder.hashCode();
    }

    @Override
    public boolean equals(@Nullable Object other) {
      Record holder = get();
      return this == other
          || (holder != null && other instanceof Instance it && it.refersTo(holder));
    }

    @Override
    public int hashCode() {
      return hash;
    }
  }

  private KeyHolders() {}

  static void register(Record holder, TakenKeys keys) {
    SimulationHook.ProcessHost process = SimulationHook.current();
    if (process != null) {
      // The steps of a simulated run must not depend on the garbage collector.
      process.counterpart(holder, Slot.class, Slot::new).keys = keys;
      return;
    }
    for (var gone = UNREACHABLE.poll(); gone instanceof Instance it; gone = UNREACHABLE.poll()) {
      KEYS.remove(it);
    }
    KEYS.put(new Instance(holder, UNREACHABLE), keys);
  }

  /** Returns the keys of a holder, or null if no attempt has received that instance. */
  static @Nullable TakenKeys find(Record holder) {
    SimulationHook.ProcessHost process = SimulationHook.current();
    if (process != null) {
      return process.counterpart(holder, Slot.class, Slot::new).keys;
    }
    try {
      return KEYS.get(new Instance(holder, null));
    } finally {
      Reference.reachabilityFence(holder);
    }
  }

  /** What a simulated process keeps for a holder. A lookup can precede the registration. */
  private static final class Slot {
    @Nullable TakenKeys keys;
  }
}
