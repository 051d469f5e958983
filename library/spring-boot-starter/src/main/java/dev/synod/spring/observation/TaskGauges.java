package dev.synod.spring.observation;

import dev.synod.micrometer.TaskMetrics;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.spring.task.QueuesInUse;
import io.micrometer.core.instrument.MeterRegistry;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.context.SmartLifecycle;

/** Publishes the gauges of the task queues while the application context runs. */
final class TaskGauges implements SmartLifecycle {

  private final MeterRegistry meters;
  private final BeanFactory beans;
  private volatile @Nullable TaskMetrics metrics;

  TaskGauges(MeterRegistry meters, BeanFactory beans) {
    this.meters = meters;
    this.beans = beans;
  }

  @Override
  public void start() {
    TaskQueues queues = beans.getBeanProvider(TaskQueues.class).getIfUnique();
    if (queues != null) {
      QueuesInUse inUse = new QueuesInUse(beans);
      TaskMetrics started =
          new TaskMetrics(queues, TaskMetrics.INTERVAL, () -> inUse.get().isPresent());
      beans.getBeanProvider(BacklogHistory.class).ifAvailable(chart -> started.onRead(chart::add));
      started.bindTo(meters);
      metrics = started;
    }
  }

  @Override
  public void stop() {
    TaskMetrics running = metrics;
    metrics = null;
    if (running != null) {
      running.close();
    }
  }

  @Override
  public boolean isRunning() {
    return metrics != null;
  }
}
