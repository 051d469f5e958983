package dev.synod.spring.task;

import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.TestTasks;
import dev.synod.spring.StartRefusedException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Determines whether the application uses tasks, and checks at startup that they can work.
 *
 * @param slice whether this is a test slice, which has only some of the application's beans
 */
record TaskUse(
    TaskQueues queues,
    TaskTable table,
    TaskProperties properties,
    QueueSettings settings,
    SagaQueues sagas,
    boolean slice) {

  private static final Logger LOG = LoggerFactory.getLogger(TaskUse.class);

  boolean hasOwnStore() {
    return !(TestTasks.realStore(queues) instanceof DeferredStore);
  }

  boolean isDeclared() {
    return queues.declared().stream().anyMatch(queue -> !sagas.isOptional(queue));
  }

  void check() {
    List<String> unknown = settings.unknown(queues.declared());
    if (!unknown.isEmpty() && !slice) {
      LOG.warn(
          "The properties under synod.tasks.queues for {} have no effect: the queues are {}",
          unknown,
          queues.declared());
    }
    if (!isDeclared() || (slice && !table.hasDataSource())) {
      return;
    }
    if (!hasOwnStore()) {
      table.open(true);
    }
    if (properties.workersEnabled() && queues.manualTime().isEmpty()) {
      checkRateLimits();
    }
    int transactions = queues.transactionalConcurrency();
    if (transactions > 0
        && properties.workersEnabled()
        && queues.runtime().transactions() instanceof JoinedTransactions joined) {
      joined.handlers().require();
      int listeners = properties.notifications() && table.database().notifies() ? 1 : 0;
      settings.poolShare().report(transactions, listeners);
    }
  }

  private void checkRateLimits() {
    try {
      queues.checkRateLimits();
    } catch (StoreException failure) {
      // The workers report a transient failure, and try again.
      if (!failure.isTransient()) {
        throw new StartRefusedException(
            "A queue with a rate limit cannot run: " + failure.getMessage(),
            "Upgrade the task table and apply its grants, or remove the rate limit.",
            failure);
      }
    }
  }
}
