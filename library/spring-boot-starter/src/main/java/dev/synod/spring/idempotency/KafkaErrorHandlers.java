package dev.synod.spring.idempotency;

import dev.synod.patterns.work.StrictMode;
import dev.synod.spring.StartRefusedException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.CommonContainerStoppingErrorHandler;
import org.springframework.kafka.listener.CommonDelegatingErrorHandler;
import org.springframework.kafka.listener.CommonLoggingErrorHandler;
import org.springframework.kafka.listener.CommonMixedErrorHandler;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.DelegatingMessageListener;
import org.springframework.kafka.listener.FailedRecordProcessor;
import org.springframework.kafka.listener.adapter.MessagingMessageListenerAdapter;
import org.springframework.messaging.handler.HandlerMethod;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.backoff.BackOff;
import org.springframework.util.backoff.BackOffExecution;

/**
 * Warns, or in strict mode fails, if the container of an {@link Idempotent} listener discards the
 * records that fail. Spring has no accessors for these settings, so this class reads fields, and
 * says so if it cannot.
 */
final class KafkaErrorHandlers {

  private static final Logger LOG = LoggerFactory.getLogger(KafkaErrorHandlers.class);

  /** A backoff that allows this many attempts counts as unlimited. */
  private static final int MANY_ATTEMPTS = 1_000_000;

  private final String listener;

  private KafkaErrorHandlers(String listener) {
    this.listener = listener;
  }

  static void check(AbstractMessageListenerContainer<?, ?> container) {
    try {
      List<String> methods = idempotentMethods(container);
      if (!methods.isEmpty()) {
        new KafkaErrorHandlers(String.join(", ", methods)).inspect(handlerOf(container));
      }
    } catch (StartRefusedException loss) {
      throw loss;
    } catch (RuntimeException | LinkageError unreadable) {
      LOG.warn(
          "Cannot check whether the Kafka listener container '{}' discards records that fail: {}",
          container.getListenerId(),
          unreadable.toString());
    }
  }

  private static List<String> idempotentMethods(AbstractMessageListenerContainer<?, ?> container) {
    Object adapter = container.getContainerProperties().getMessageListener();
    while (adapter instanceof DelegatingMessageListener<?> outer) {
      adapter = outer.getDelegate();
    }
    if (!(adapter instanceof MessagingMessageListenerAdapter)) {
      return List.of();
    }
    Object invoker = field(adapter, "handlerMethod");
    Object single = optionalField(invoker, "invokerHandlerMethod");
    List<?> handlers =
        single != null
            ? List.of(single)
            : (List<?>) field(field(invoker, "delegatingHandler"), "handlers");
    List<String> names = new ArrayList<>();
    for (Object each : handlers) {
      HandlerMethod handler = (HandlerMethod) each;
      Class<?> type = AopUtils.getTargetClass(handler.getBean());
      Method method = ClassUtils.getMostSpecificMethod(handler.getMethod(), type);
      if (AnnotatedElementUtils.hasAnnotation(method, Idempotent.class)) {
        names.add(ClassUtils.getUserClass(type).getName() + "." + method.getName());
      }
    }
    return names;
  }

  /** Makes the same choice as the container does when it starts. */
  private static Object handlerOf(AbstractMessageListenerContainer<?, ?> container) {
    Object configured = container.getCommonErrorHandler();
    if (configured != null) {
      return configured;
    }
    return container.getContainerProperties().getKafkaAwareTransactionManager() == null
        ? new DefaultErrorHandler()
        : field(container, "afterRollbackProcessor");
  }

  private void inspect(Object handler) {
    switch (handler) {
      case FailedRecordProcessor retrying -> inspectRetries(retrying);
      case CommonLoggingErrorHandler logging -> report("after its first failure");
      case CommonMixedErrorHandler mixed -> inspect(field(mixed, "recordErrorHandler"));
      case CommonDelegatingErrorHandler delegating -> {
        inspect(field(delegating, "defaultErrorHandler"));
        ((Map<?, ?>) field(delegating, "delegates")).values().forEach(this::inspect);
      }
      case CommonContainerStoppingErrorHandler stopping -> {}
      default -> notChecked("error handler");
    }
  }

  private void inspectRetries(FailedRecordProcessor handler) {
    Object tracker = field(handler, "failureTracker");
    Object recoverer = field(tracker, "recoverer");
    if (recoverer instanceof DeadLetterPublishingRecoverer) {
      return;
    }
    // The tracker has two lambdas: one only logs, and one wraps the application's recoverer.
    if (!recoverer.getClass().getNestHost().equals(tracker.getClass())
        || Stream.of(recoverer.getClass().getDeclaredFields())
            .anyMatch(captured -> BiConsumer.class.isAssignableFrom(captured.getType()))) {
      notChecked("recoverer");
      return;
    }
    BackOffExecution pauses = ((BackOff) field(tracker, "backOff")).start();
    for (int attempt = 1; attempt < MANY_ATTEMPTS; attempt++) {
      if (pauses.nextBackOff() == BackOffExecution.STOP) {
        report("after attempt " + attempt + ", for example during a database outage");
        return;
      }
    }
    Class<?> function = field(handler, "userBackOffFunction").getClass();
    if (!retriesEverything(handler)) {
      report("whose exception is not retryable, such as a conversion error");
    } else if (!function.getNestHost().equals(FailedRecordProcessor.class)) {
      notChecked("backoff function");
    }
  }

  /** Spring for Apache Kafka 4 has replaced the classifier of Spring Retry with its own. */
  private static boolean retriesEverything(FailedRecordProcessor handler) {
    boolean own = ReflectionUtils.findField(handler.getClass(), "exceptionMatcher") != null;
    Object classifier = field(handler, own ? "exceptionMatcher" : "classifier");
    return (Boolean) field(classifier, own ? "defaultMatch" : "defaultValue")
        && !((Map<?, ?>) field(classifier, own ? "entries" : "classified")).containsValue(false);
  }

  private void report(String when) {
    String loss =
        "The @Idempotent listener %s can lose records: its error handler discards a record %s."
            .formatted(listener, when);
    String remedy =
        "Define a DefaultErrorHandler bean with a DeadLetterPublishingRecoverer and"
            + " FixedBackOff.UNLIMITED_ATTEMPTS, as in Synod's outbox guide. If you create the"
            + " container factory yourself, call its setCommonErrorHandler.";
    if (StrictMode.isEnabled()) {
      throw new StartRefusedException(loss, remedy, null);
    }
    LOG.warn("{} {}", loss, remedy);
  }

  private void notChecked(String part) {
    LOG.info(
        "The @Idempotent listener {} has a custom {}. Synod has not checked whether it keeps the"
            + " records that fail.",
        listener,
        part);
  }

  private static Object field(Object owner, String name) {
    return Objects.requireNonNull(optionalField(owner, name), name);
  }

  private static @Nullable Object optionalField(Object owner, String name) {
    return new DirectFieldAccessor(owner).getPropertyValue(name);
  }
}
