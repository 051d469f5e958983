package dev.synod.spring.observation;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.queue.TaskSurvey.Load;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/**
 * The backlogs of the last hour, for the chart of the operations page. The gauges and the page add
 * what they have read anyway, so the chart costs no database calls. This class is thread-safe.
 */
@Internal
public final class BacklogHistory {

  private static final long SPAN_NANOS = Duration.ofHours(1).toNanos();
  private static final long SPACING_NANOS = Duration.ofSeconds(5).toNanos();
  private static final int MAX_POINTS = 120;

  private final LongSupplier nanoTime;
  private final ReentrantLock lock = new ReentrantLock();
  private final Deque<Sample> samples = new ArrayDeque<>();

  /** Queues without a backlog are left out. */
  private record Sample(long time, Map<String, Long> backlogs) {}

  /**
   * The points of a chart, oldest first.
   *
   * @param agesMillis the time since each sample was taken
   * @param backlogs for each queue, its backlog in each sample
   */
  public record Chart(List<Long> agesMillis, Map<String, List<Long>> backlogs) {}

  /** Creates an empty history that uses a monotonic clock. */
  public BacklogHistory(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Adds the counts of all queues, unless a sample was added in the last five seconds. */
  public void add(Map<String, Load> loads) {
    Map<String, Long> backlogs = new TreeMap<>();
    loads.forEach((queue, load) -> backlogs.put(queue, load.statistics().backlog()));
    backlogs.values().removeIf(backlog -> backlog == 0);
    lock.lock();
    try {
      long now = nanoTime.getAsLong();
      samples.removeIf(sample -> now - sample.time() > SPAN_NANOS);
      if (samples.isEmpty() || now - samples.getLast().time() >= SPACING_NANOS) {
        samples.add(new Sample(now, backlogs));
      }
    } finally {
      lock.unlock();
    }
  }

  /** Returns up to 120 evenly chosen samples of the given queues, including the latest. */
  public Chart chart(List<String> queues) {
    List<Sample> all;
    lock.lock();
    try {
      all = List.copyOf(samples);
    } finally {
      lock.unlock();
    }
    List<Sample> chosen = new ArrayList<>();
    for (int index = all.size() - 1; index >= 0; index -= Math.ceilDiv(all.size(), MAX_POINTS)) {
      chosen.addFirst(all.get(index));
    }
    Map<String, List<Long>> backlogs = new TreeMap<>();
    for (String queue : queues) {
      backlogs.put(queue, chosen.stream().map(s -> s.backlogs().getOrDefault(queue, 0L)).toList());
    }
    long now = nanoTime.getAsLong();
    return new Chart(
        chosen.stream().map(sample -> Duration.ofNanos(now - sample.time()).toMillis()).toList(),
        backlogs);
  }
}
