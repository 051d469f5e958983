package dev.synod.spring.task;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.task.TaskQueues;
import java.util.Optional;
import org.springframework.beans.factory.BeanFactory;

/**
 * Provides the queues to monitoring, which must not create the task table in an application that
 * uses no tasks.
 */
@Internal
public record QueuesInUse(BeanFactory beans) {

  /** Returns the queues if the application uses them by now. This never accesses the database. */
  public Optional<TaskQueues> get() {
    TaskWorkers workers = beans.getBeanProvider(TaskWorkers.class).getIfAvailable();
    // Without the starter's workers, the queues are the application's own bean.
    return workers == null || workers.storeInUse().isPresent()
        ? Optional.ofNullable(beans.getBeanProvider(TaskQueues.class).getIfUnique())
        : Optional.empty();
  }

  /**
   * Like {@link #get}, for a caller that would take an empty result for the absence of tasks.
   *
   * @throws StoreException if the application has declared queues, but their table is not open
   */
  public Optional<TaskQueues> required() {
    TaskWorkers workers = beans.getBeanProvider(TaskWorkers.class).getIfAvailable();
    if (workers != null && workers.lacksTable()) {
      throw new StoreException(
          "this instance has declared queues, but has not opened the task table.", true, null);
    }
    return get();
  }
}
