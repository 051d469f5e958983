package dev.synod.spring.idempotency;

import java.lang.reflect.Method;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Objects;
import java.util.Set;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.SmartLifecycle;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.CompositeRecordInterceptor;
import org.springframework.kafka.listener.RecordInterceptor;
import org.springframework.util.ReflectionUtils;

/**
 * Checks the error handlers of the listener containers before they start, and adds {@link
 * OutboxId}. The application's own interceptors are in place by then, however it has configured
 * them, and keep running first.
 */
final class KafkaContainers implements SmartLifecycle {

  private final ObjectProvider<KafkaListenerEndpointRegistry> registries;
  private final IdempotentBeans beans;
  private final Set<Object> prepared = Collections.newSetFromMap(new IdentityHashMap<>());
  private volatile boolean running;

  KafkaContainers(ObjectProvider<KafkaListenerEndpointRegistry> registries, IdempotentBeans beans) {
    this.registries = registries;
    this.beans = beans;
  }

  @Override
  public void start() {
    running = true;
    if (beans.anyIsKeyed()) {
      registries.stream()
          .flatMap(registry -> registry.getListenerContainers().stream())
          .forEach(this::prepare);
    }
  }

  private void prepare(Object candidate) {
    if (candidate instanceof AbstractMessageListenerContainer<?, ?> container
        && prepared.add(container)) {
      KafkaErrorHandlers.check(container);
      if (beans.anyUsesOutboxId()) {
        intercept(container);
      }
    }
  }

  @SuppressWarnings("unchecked") // The interceptor reads neither keys nor values.
  private static void intercept(Object container) {
    // This method is protected before Spring for Apache Kafka 4.
    Method getter =
        Objects.requireNonNull(
            ReflectionUtils.findMethod(
                AbstractMessageListenerContainer.class, "getRecordInterceptor"));
    ReflectionUtils.makeAccessible(getter);
    var existing =
        (RecordInterceptor<Object, Object>) ReflectionUtils.invokeMethod(getter, container);
    ((AbstractMessageListenerContainer<Object, Object>) container)
        .setRecordInterceptor(
            existing == null
                ? new OutboxId()
                : new CompositeRecordInterceptor<>(existing, new OutboxId()));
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
    return Integer.MIN_VALUE;
  }
}
