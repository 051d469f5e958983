package dev.synod.patterns.task;

import dev.synod.patterns.host.Host;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Starts a new thread for each attempt of one queue, so that neither a thread-local value nor a
 * late interrupt can reach the next task.
 *
 * <p>It is normally a platform thread, because a virtual thread that computes keeps its carrier
 * from all others. Starting one costs more than the rest of a fast task, so a queue with a high
 * rate continues in virtual threads. Only one queue at a time does so, and it therefore cannot
 * starve another.
 */
final class HandlerThreads {
  private static final int PLATFORM_THREADS_PER_SECOND = 200;
  private static final long SECOND_NANOS = Duration.ofSeconds(1).toNanos();

  private final Delivery<?> delivery;
  private final Carriers carriers;
  private final Host host;
  private final String name;
  private final AtomicInteger started = new AtomicInteger();
  private volatile long secondBegan;
  private volatile boolean exceededLastSecond;

  /** Grants the virtual threads of a process to one queue at a time. */
  static final class Carriers {
    private record Use(String queue, int threads) {}

    private final AtomicReference<Use> use = new AtomicReference<>(new Use("", 0));

    private boolean tryAcquire(String queue) {
      Use after =
          use.updateAndGet(now ->
              now.threads() == 0 || now.queue().equals(queue)
                  ? new Use(queue, now.threads() + 1)
                  : now);
      return after.queue().equals(queue);
    }

    private void release() {
      use.updateAndGet(now -> new Use(now.queue(), now.threads() - 1));
    }
  }

  HandlerThreads(Delivery<?> delivery, Carriers carriers) {
    this.delivery = delivery;
    this.carriers = carriers;
    this.host = delivery.runtime().host();
    this.name = "task " + delivery.queue();
    this.secondBegan = host.nanoTime();
  }

  void start(Runnable attempt, long now) {
    if (needsVirtualThreads()) {
      host.startDetached(name, attempt);
    } else if (exceedsRate(now) && carriers.tryAcquire(delivery.queue())) {
      startVirtual(attempt);
    } else {
      host.startWatch(name, attempt);
    }
  }

  /** A race between two callers only allows a few more platform threads. */
  private boolean exceedsRate(long now) {
    long elapsed = now - secondBegan;
    if (elapsed >= SECOND_NANOS) {
      secondBegan = now;
      exceededLastSecond =
          started.getAndSet(0) > PLATFORM_THREADS_PER_SECOND && elapsed < 2 * SECOND_NANOS;
    }
    return started.incrementAndGet() > PLATFORM_THREADS_PER_SECOND || exceededLastSecond;
  }

  /** An interrupt ends a wait for a {@code java.net.Socket} only in a virtual thread. */
  private boolean needsVirtualThreads() {
    return delivery.execution().virtualThreads()
        || delivery.problems().stuck().stream().anyMatch(HeldTask::isStuckOnSocket);
  }

  private void startVirtual(Runnable attempt) {
    try {
      host.startDetached(
          name,
          () -> {
            try {
              attempt.run();
            } finally {
              carriers.release();
            }
          });
    } catch (OutOfMemoryError noThread) {
      carriers.release();
      throw noThread;
    }
  }
}
