package dev.synod.patterns.saga;

import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.host.Host;
import dev.synod.patterns.task.TaskProblem;
import dev.synod.patterns.task.TaskQueues;
import java.time.Duration;
import java.util.List;

/**
 * Recovers sagas while their queue's worker runs, since no caller is there to notice that a started
 * saga has crashed. When the worker stops, it waits for the sagas that the worker has started.
 */
record SagaSupervision(SagaRunner<?> runner) implements TaskQueues.Companion {

  private static final Duration LOOK = Duration.ofMillis(20);

  @Override
  public Scope start() {
    return runner.recoverEvery(runner.options().lease().dividedBy(3))::close;
  }

  @Override
  public List<TaskProblem> problems() {
    return runner.stuck.problems();
  }

  @Override
  public boolean awaitIdle(long deadline) throws InterruptedException {
    Host host = runner.leases().host();
    while (runner.running.get() > 0) {
      if (host.nanoTime() - deadline >= 0) {
        return false;
      }
      host.signal().awaitUntil(runner.leases().deadlineIn(LOOK));
    }
    return true;
  }
}
