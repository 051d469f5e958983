package dev.synod.spring.task;

import dev.synod.patterns.queue.SagaNames;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.task.TaskQueues;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;

/** Gives the application's queues to the {@code Sagas} beans that were created without any. */
final class SagaQueues implements BeanPostProcessor {

  private final ObjectProvider<TaskQueues> queues;
  private final Set<String> optional = ConcurrentHashMap.newKeySet();

  SagaQueues(ObjectProvider<TaskQueues> queues) {
    this.queues = queues;
  }

  /** Returns whether a queue belongs to a saga that needs it only for {@code Sagas.start}. */
  boolean isOptional(String queue) {
    return optional.contains(queue);
  }

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    if (bean instanceof Sagas<?> sagas) {
      queues.ifUnique(unique -> connect(sagas, unique));
    }
    return bean;
  }

  private void connect(Sagas<?> sagas, TaskQueues unique) {
    String queue = SagaNames.PREFIX + sagas.name();
    if (unique.handled().contains(queue) || sagas.isProducer()) {
      return;
    }
    if (!sagas.needsQueues()) {
      optional.add(queue);
    }
    sagas.useQueues(unique);
  }
}
