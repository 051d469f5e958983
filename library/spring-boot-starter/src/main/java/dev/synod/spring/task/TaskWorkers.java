package dev.synod.spring.task;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.task.TaskQueues;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.SmartLifecycle;

/**
 * Runs the handlers while the application context runs.
 *
 * <p>An application whose only handlers are those of ordinary sagas may never use the queues. Its
 * workers wait until the table exists, which is after any instance has called {@code Sagas.start}.
 */
@Internal
public final class TaskWorkers implements SmartLifecycle, DisposableBean {

  private static final Logger LOG = LoggerFactory.getLogger(TaskWorkers.class);

  /**
   * Workers stop after the web server and the message listeners, which add tasks, and before the
   * executors and connection factories, which handlers use.
   */
  private static final int PHASE = Integer.MAX_VALUE / 2 + 1;

  /** The part of the shutdown timeout in which interrupted handlers return their tasks. */
  private static final Duration RESERVE = Duration.ofSeconds(3);

  private static final long FIRST_LOOK_MILLIS = 1_000;
  private static final long LAST_LOOK_MILLIS = 60_000;

  private final TaskQueues queues;
  private final TaskTable table;
  private final TaskUse use;
  private final boolean enabled;
  private final Duration grace;
  private final ReentrantLock lock = new ReentrantLock();

  /** Counts down when the current run ends; null while the workers are stopped. */
  private volatile @Nullable CountDownLatch run;

  private boolean working;
  private boolean keptAlive;

  TaskWorkers(
      TaskQueues queues, TaskTable table, TaskUse use, boolean enabled, Duration shutdownTimeout) {
    this.queues = queues;
    this.table = table;
    this.use = use;
    this.enabled = enabled;
    Duration half = shutdownTimeout.dividedBy(2);
    this.grace = shutdownTimeout.minus(half.compareTo(RESERVE) < 0 ? half : RESERVE);
    table.onOpen(this::work);
    queues.onHandler(this::keepAliveIfHandling);
  }

  /** Returns the store if the application uses tasks. This never accesses the database. */
  public Optional<TaskStore> storeInUse() {
    return isReady() ? Optional.of(queues.runtime().store()) : Optional.empty();
  }

  boolean lacksTable() {
    return !isReady() && use.isDeclared();
  }

  private boolean isReady() {
    return table.isOpen() || use.hasOwnStore();
  }

  @Override
  public int getPhase() {
    return PHASE;
  }

  @Override
  public boolean isRunning() {
    return run != null;
  }

  @Override
  public void start() {
    use.check();
    CountDownLatch current = new CountDownLatch(1);
    run = current;
    if (isReady() || queues.handled().isEmpty()) {
      work();
    } else if (table.hasDataSource()) {
      Thread.ofPlatform().daemon().name("synod-task-table").start(() -> awaitTable(current));
    }
  }

  private void work() {
    lock.lock();
    try {
      if (run == null || working || !enabled) {
        return;
      }
      working = true;
      queues.start();
      keepAliveIfHandling();
    } finally {
      lock.unlock();
    }
  }

  /** The workers are daemon threads, so a non-web application would exit after its startup. */
  private void keepAliveIfHandling() {
    lock.lock();
    try {
      CountDownLatch current = run;
      if (current == null || keptAlive || !enabled) {
        return;
      }
      if (!queues.handled().isEmpty() && use.isDeclared()) {
        keptAlive = true;
        Thread.ofPlatform().daemon(false).name("synod-tasks").start(() -> keepAlive(current));
      }
    } finally {
      lock.unlock();
    }
  }

  private static void keepAlive(CountDownLatch current) {
    try {
      current.await();
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    }
  }

  private void awaitTable(CountDownLatch current) {
    long pause = FIRST_LOOK_MILLIS;
    try {
      while (!lookForTable() && !current.await(pause, TimeUnit.MILLISECONDS)) {
        pause = Math.min(2 * pause, LAST_LOOK_MILLIS);
      }
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean lookForTable() {
    if (!use.isDeclared()) {
      return table.openIfPresent();
    }
    try {
      table.store(); // A queue was declared after the startup.
    } catch (StoreException unusable) {
      LOG.warn("Tasks cannot run: {}", unusable.getMessage());
    }
    return table.isOpen();
  }

  @Override
  public void stop() {
    CountDownLatch current;
    lock.lock();
    try {
      current = run;
      run = null;
      working = false;
      keptAlive = false;
    } finally {
      lock.unlock();
    }
    try {
      if (!queues.stop(grace)) {
        LOG.warn(
            "Task handlers did not finish within spring.lifecycle.timeout-per-shutdown-phase and"
                + " were interrupted. Their tasks will run again, unless they allow one attempt");
      }
    } catch (InterruptedException interrupt) {
      Thread.currentThread().interrupt();
    } finally {
      if (current != null) {
        current.countDown();
      }
    }
  }

  /** Other beans of this phase, such as running sagas, share the shutdown timeout. */
  @Override
  public void stop(Runnable stopped) {
    Thread.ofPlatform()
        .daemon()
        .name("synod-task-shutdown")
        .start(() -> {
          try {
            stop();
          } finally {
            stopped.run();
          }
        });
  }

  /** A startup that fails after this phase may destroy the beans without stopping them. */
  @Override
  public void destroy() {
    if (isRunning()) {
      stop();
    }
  }
}
