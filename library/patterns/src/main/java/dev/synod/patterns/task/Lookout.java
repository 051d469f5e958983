package dev.synod.patterns.task;

import dev.synod.patterns.host.SimulationHook;
import dev.synod.patterns.queue.Outlook;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.work.Mutex;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Polls the idle queues of a process together.
 *
 * <p>The first idle dispatcher whose poll interval ends asks the store about all queues that are at
 * least halfway through theirs, and begins a new interval for each. Queues with equal intervals are
 * therefore in step after two looks. Because any dispatcher can look, a call that hangs delays the
 * other queues by only one interval.
 */
final class Lookout {
  private final Mutex mutex = new Mutex();

  /** The idle queues, and when each one's poll interval ends. */
  private final Map<Watcher, Long> idle = new LinkedHashMap<>();

  /**
   * The dispatcher of a queue.
   *
   * @param listener must not block
   */
  record Watcher(String queue, long intervalNanos, Consumer<News> listener) {}

  /**
   * The result of a look for one queue.
   *
   * @param followsLease whether the look was the one that follows the end of a dispatcher's leases
   */
  record News(Outlook outlook, boolean followsLease) {}

  /** Takes over the regular polls of a queue that has just been polled. */
  void add(Watcher watcher, long now) {
    mutex.locked(() -> idle.put(watcher, now + watcher.intervalNanos()) == null);
  }

  void remove(Watcher watcher) {
    mutex.locked(() -> idle.remove(watcher) != null);
  }

  /** Returns when {@link #lookIfDue} is next needed, or empty if the queue is not idle. */
  OptionalLong dueAt(Watcher watcher) {
    return mutex.locked(() -> {
      Long due = idle.get(watcher);
      return due == null ? OptionalLong.empty() : OptionalLong.of(due);
    });
  }

  /** Looks for work if the poll interval of the given queue has ended. */
  void lookIfDue(Watcher own, TaskStore store, long now, boolean followsLease) {
    List<Watcher> group = mutex.locked(() -> beginIntervals(own, now));
    Map<String, Outlook> outlook = Map.of();
    try {
      // For a single queue, a poll costs no more, and claims what it finds.
      if (group.size() > 1) {
        List<String> queues = group.stream().map(Watcher::queue).toList();
        outlook = SimulationHook.callStore(store, () -> store.outlook(queues));
      }
    } finally {
      for (Watcher watcher : group) {
        watcher
            .listener()
            .accept(new News(outlook.getOrDefault(watcher.queue(), Outlook.UNKNOWN), followsLease));
      }
    }
  }

  private List<Watcher> beginIntervals(Watcher own, long now) {
    List<Watcher> group = new ArrayList<>();
    Long due = idle.get(own);
    if (due != null && now - due >= 0) {
      for (Map.Entry<Watcher, Long> entry : idle.entrySet()) {
        long interval = entry.getKey().intervalNanos();
        if (entry.getValue() - now <= interval / 2) {
          entry.setValue(now + interval);
          group.add(entry.getKey());
        }
      }
    }
    return group;
  }
}
