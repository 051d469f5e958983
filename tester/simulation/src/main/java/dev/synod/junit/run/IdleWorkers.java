package dev.synod.junit.run;

import dev.synod.core.api.Internal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;

/** Lets Synod's workers sleep until their store is written or their next work is due. */
@Internal
public final class IdleWorkers {

  private final RunThreads threads;
  private final List<Runner> asleep = new ArrayList<>();

  /** How many of the {@link #writes} each worker's latest poll has seen. */
  private final Map<Runner, Long> seen = new HashMap<>();

  private final Map<Runner, Polling.Pace> paces = new HashMap<>();
  private long writes;

  IdleWorkers(RunThreads threads) {
    this.threads = threads;
  }

  /** Declares that a thread polls a store. */
  public void add(Runner worker) {
    seen.putIfAbsent(worker, worker.storeWritesAtStart);
  }

  /** Returns whether a thread polls a store. Its polls may look like writes, but wake nobody. */
  public boolean has(Runner thread) {
    return seen.containsKey(thread);
  }

  /** Reports that a store may have new work. */
  public void wake() {
    writes++;
    threads.wake(asleep);
  }

  /**
   * Delays a poll of the calling thread, which is due, for as long as it would find nothing.
   *
   * @param dueAt when the worker has work in any case; if that is unknown, polls are only thinned
   *     out
   */
  public void delayPoll(OptionalLong dueAt, Polling.Wait<InterruptedException> wait)
      throws InterruptedException {
    Runner me = threads.me();
    long known = Objects.requireNonNull(seen.get(me));
    if (dueAt.isEmpty()) {
      Polling.of(threads)
          .thinOut(paces.computeIfAbsent(me, first -> Polling.Pace.ofJob(me.name)), wait);
    } else if (threads.now() < dueAt.getAsLong()) {
      asleep.add(me);
      try {
        wait.until(() -> writes != known, dueAt.getAsLong());
      } finally {
        asleep.remove(me);
      }
      seen.put(me, writes);
    }
  }

  long writes() {
    return writes;
  }
}
