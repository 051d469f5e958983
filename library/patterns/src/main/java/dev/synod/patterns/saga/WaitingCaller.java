package dev.synod.patterns.saga;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.work.Deadline;
import java.util.Map;
import java.util.concurrent.TimeoutException;

/**
 * A caller of {@link Sagas#run} that has a deadline. Decides when the saga must leave its thread.
 *
 * <p>Steps stay in the caller's thread for as long as possible, because they may use its
 * thread-local state. A step that must finish cannot be cut short or moved once it has begun. Such
 * a step therefore begins in the caller's thread only if the remaining time exceeds both its own
 * last duration in this process and that of this run's slowest failure, whose participant probably
 * gets the next call too.
 */
final class WaitingCaller {

  private final Host host;
  private final Deadline deadline;
  private final Map<String, Long> lastNanos;
  private long latestNanos;
  private long slowestFailureNanos;

  /**
   * Creates the caller of one run.
   *
   * @param lastNanos the last duration of each action and compensation, shared by all runs
   */
  WaitingCaller(Host host, Deadline deadline, Map<String, Long> lastNanos) {
    this.host = host;
    this.deadline = deadline;
    this.lastNanos = lastNanos;
  }

  long nanosLeft() {
    return deadline.nanosLeft();
  }

  /** Returns how long a step that must finish is expected to take. */
  long expectedNanos(String step) {
    return Math.max(slowestFailureNanos, lastNanos.getOrDefault(step, 0L));
  }

  /** Records that the outcome of the step that was timed last is unknown. */
  void recordFailure() {
    slowestFailureNanos = Math.max(slowestFailureNanos, latestNanos);
  }

  /**
   * Starts to time a step, and returns the action that ends the measurement.
   *
   * @param holdsCaller whether the step runs in the caller's thread without its deadline
   */
  Runnable time(String step, boolean holdsCaller) {
    long began = host.nanoTime();
    return () -> {
      long took = host.nanoTime() - began;
      latestNanos = took;
      Long before = lastNanos.put(step, took);
      if (holdsCaller && nanosLeft() == 0 && (before == null || took > 2 * before)) {
        host.report(
            ("Sagas.run returns after its caller's deadline, because %s had begun and must finish."
                    + " While that step stays slow, later sagas run it in the background")
                .formatted(step),
            new TimeoutException("it took %d ms".formatted(took / 1_000_000)));
      }
    };
  }
}
