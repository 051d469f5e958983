package dev.synod.bench.services;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Finds out whether the processors are saturated, by timing a fixed amount of work. Their
 * utilization would not tell, since programs with a lower priority may use all that is left.
 */
final class ProcessorWatch implements AutoCloseable {

  private static final long WORK_NANOS = 5_000_000;
  private static final double INTERVAL_SECONDS = 0.5;
  private static final int SAMPLES_OF_A_WINDOW = 10;

  /** Beyond this, the 2 ms of a request would no longer be small against its waits. */
  private static final double MOST_SLOWDOWN = 5;

  private final List<Double> slowdowns = new CopyOnWriteArrayList<>();
  private final Thread thread;

  ProcessorWatch() {
    thread = Thread.ofPlatform().daemon().start(this::sample);
  }

  private void sample() {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    while (Stopwatch.start().await(INTERVAL_SECONDS)) {
      long began = System.nanoTime();
      long worked = threads.getCurrentThreadCpuTime();
      while (threads.getCurrentThreadCpuTime() - worked < WORK_NANOS) {
        Thread.onSpinWait();
      }
      slowdowns.add((double) (System.nanoTime() - began) / WORK_NANOS);
    }
  }

  /** Returns a statement if the processors were saturated for five seconds; otherwise nothing. */
  List<String> doubts() {
    List<Double> all = List.copyOf(slowdowns);
    double worst = 0;
    for (int end = SAMPLES_OF_A_WINDOW; end <= all.size(); end++) {
      List<Double> window = all.subList(end - SAMPLES_OF_A_WINDOW, end).stream().sorted().toList();
      worst = Math.max(worst, window.get(SAMPLES_OF_A_WINDOW / 2));
    }
    return worst > MOST_SLOWDOWN
        ? List.of(
            String.format(
                Locale.ROOT, "the processors were saturated: work took %.0f times as long", worst))
        : List.of();
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
