package dev.synod.spring.schedule;

import dev.synod.patterns.schedule.RecurringTasks;
import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.spring.StartRefusedException;
import org.springframework.context.SmartLifecycle;

/** Fails the startup of an application whose schedules could never run. */
final class ScheduleTableCheck implements SmartLifecycle {

  /** After the workers, which create the tables, and before the web server. */
  private static final int PHASE = Integer.MAX_VALUE / 2 + 2;

  private final TaskQueues queues;
  private volatile boolean running;

  ScheduleTableCheck(TaskQueues queues) {
    this.queues = queues;
  }

  @Override
  public void start() {
    try {
      if (queues.isRunning() && RecurringTasks.of(queues).isInUse()) {
        queues.runtime().store().schedules().read();
      }
    } catch (StoreException failure) {
      // The workers report a transient failure, and try again.
      if (!failure.isTransient()) {
        throw new StartRefusedException(
            "Recurring tasks cannot run: " + failure.getMessage(),
            "Create the table synod_task_schedule, and grant access to it.",
            failure);
      }
    }
    running = true;
  }

  @Override
  public void stop() {
    running = false;
  }

  @Override
  public boolean isRunning() {
    return running;
  }

  @Override
  public int getPhase() {
    return PHASE;
  }
}
