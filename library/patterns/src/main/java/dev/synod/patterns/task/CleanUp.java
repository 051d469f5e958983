package dev.synod.patterns.task;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.host.SimulationHook;
import dev.synod.patterns.store.StoreException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Deletes the finished tasks of one queue in the background, in short transactions. */
final class CleanUp {
  private static final int BATCH = 1_000;
  private static final long MIN_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();
  private static final long MAX_INTERVAL_NANOS = Duration.ofMinutes(1).toNanos();

  private final TaskRuntime runtime;
  private final String queue;
  private final Duration retention;
  private final long intervalNanos;
  private long dueAt;
  private volatile boolean running;
  private volatile boolean stopped;
  private volatile Host.@Nullable Task thread;

  CleanUp(TaskRuntime runtime, String queue, Duration retention) {
    this.runtime = runtime;
    this.queue = queue;
    this.retention = retention;
    this.intervalNanos = Math.clamp(retention.toNanos(), MIN_INTERVAL_NANOS, MAX_INTERVAL_NANOS);
    // No task of a simulated run can expire sooner, and thousands of runs would each look.
    long first = SimulationHook.current() == null ? 0 : retention.toNanos();
    this.dueAt = runtime.host().nanoTime() + Math.max(first, MIN_INTERVAL_NANOS);
  }

  void startIfDue() {
    Host host = runtime.host();
    if (!running && host.nanoTime() - dueAt >= 0) {
      dueAt = host.nanoTime() + intervalNanos;
      running = true;
      try {
        thread = host.start("clean up tasks " + queue, this::run);
      } catch (OutOfMemoryError noThread) {
        running = false;
        throw noThread;
      }
    }
  }

  private void run() {
    try {
      int deleted = BATCH;
      while (deleted == BATCH && !stopped) {
        deleted = runtime.store().cleanUp(queue, retention, BATCH);
      }
    } catch (StoreException failure) {
      if (!failure.isClosed() && !stopped) {
        runtime.host().report("cleanup of task queue '" + queue + "' failed", failure);
      }
    } finally {
      running = false;
    }
  }

  void stop() {
    stopped = true;
  }

  /** Waits for the current batch, because the application may close its database next. */
  void awaitStop(long deadline) throws InterruptedException {
    Host.Task last = thread;
    if (last != null && running) {
      last.joinUntil(deadline);
    }
  }
}
