package dev.synod.spring;

import dev.synod.patterns.queue.StoredTask;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.task.Tasks;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits for work in other threads. The test's timeout ends a wait that does not succeed. */
public final class Await {

  private Await() {}

  public static void until(BooleanSupplier condition) throws InterruptedException {
    while (!condition.getAsBoolean()) {
      LockSupport.parkNanos(Duration.ofMillis(5).toNanos());
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
    }
  }

  /** Returns a task once it has completed or become a dead letter. */
  public static StoredTask finished(Tasks<?> tasks, String id) throws InterruptedException {
    until(() ->
        tasks
            .find(id)
            .filter(task -> task.state() == TaskState.COMPLETED || task.state() == TaskState.DEAD)
            .isPresent());
    return tasks.find(id).orElseThrow();
  }
}
