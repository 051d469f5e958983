package dev.synod.spring.schedule;

import dev.synod.patterns.schedule.RecurringTasks;
import dev.synod.patterns.schedule.Schedule;
import dev.synod.patterns.work.StrictMode;
import dev.synod.spring.StartRefusedException;
import java.lang.reflect.Method;
import java.time.DateTimeException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.ClassUtils;

/**
 * Declares the schedules of all beans before the workers start. It examines the beans' types, so it
 * also finds the lazy beans that nothing else would create.
 */
final class RecurringBeans implements SmartInitializingSingleton, BeanPostProcessor {

  private static final Logger LOG = LoggerFactory.getLogger(RecurringBeans.class);

  private final ConfigurableListableBeanFactory beans;
  private final UnaryOperator<String> resolver;

  /** The method that has each name. */
  private final Map<String, String> owners = new HashMap<>();

  /** The examined type of each bean that did not exist yet, and may turn out to have a subtype. */
  private final Map<String, Class<?>> predicted = new ConcurrentHashMap<>();

  RecurringBeans(ConfigurableListableBeanFactory beans) {
    this.beans = beans;
    EmbeddedValueResolver values = new EmbeddedValueResolver(beans);
    this.resolver = text -> Objects.requireNonNullElse(values.resolveStringValue(text), "");
  }

  @Override
  public void afterSingletonsInstantiated() {
    for (String bean : beans.getBeanNamesForType(Object.class, true, false)) {
      Class<?> type = ScopedProxyUtils.isScopedTarget(bean) ? null : typeOf(bean);
      if (type != null) {
        if (!beans.containsSingleton(bean)) {
          predicted.put(bean, type);
        }
        methodsOf(type)
            .forEach((method, how) -> add(bean, new RecurringMethod(type, method, how, resolver)));
      }
    }
  }

  /** The declared type of a lazy bean, such as an interface, can hide its annotations. */
  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    Class<?> examined = predicted.remove(name);
    Class<?> actual = ClassUtils.getUserClass(bean);
    if (examined != null
        && examined != actual
        && methodsOf(actual).size() > methodsOf(examined).size()) {
      String loss =
          ("@Recurring in %s has no effect, because bean '%s' was not created at startup, and is"
                  + " declared as %s.")
              .formatted(actual.getName(), name, examined.getName());
      String remedy = "Declare it with its class, or as a singleton with @Lazy(false)";
      if (StrictMode.isEnabled()) {
        throw new StartRefusedException(loss, remedy, null);
      }
      LOG.error("{} {}", loss, remedy);
    }
    return bean;
  }

  private @Nullable Class<?> typeOf(String bean) {
    Object existing = beans.getSingleton(bean);
    Class<?> type =
        existing == null || existing instanceof FactoryBean<?>
            ? beans.getType(bean, false)
            : AopProxyUtils.ultimateTargetClass(existing);
    return type == null ? null : ClassUtils.getUserClass(type);
  }

  private static Map<Method, Recurring> methodsOf(Class<?> type) {
    if (!AnnotationUtils.isCandidateClass(type, Recurring.class)) {
      return Map.of();
    }
    try {
      return MethodIntrospector.selectMethods(
          type,
          (Method method) -> AnnotatedElementUtils.findMergedAnnotation(method, Recurring.class));
    } catch (LinkageError | IllegalStateException optionalDependency) {
      LOG.debug("Cannot look for @Recurring in {}", type, optionalDependency);
      return Map.of();
    }
  }

  private void add(String bean, RecurringMethod method) {
    String owner =
        "%s.%s of bean '%s'".formatted(method.type().getName(), method.method().getName(), bean);
    try {
      method.checkSignature();
      Optional<Schedule> schedule = method.schedule();
      if (schedule.isEmpty()) {
        LOG.info("Recurring task '{}' is disabled", method.name());
        return;
      }
      if (!beans.isSingleton(bean)) {
        throw new IllegalArgumentException("the bean must be a singleton");
      }
      String first = owners.putIfAbsent(method.name(), owner);
      if (first != null) {
        throw new IllegalArgumentException(
            "the name '%s' is already used by %s".formatted(method.name(), first));
      }
      method.declare(beans.getBean(RecurringTasks.class), schedule.get(), beans.getBean(bean));
      LOG.info("Recurring task '{}' has the schedule {}", method.name(), schedule.get());
    } catch (IllegalArgumentException | IllegalStateException | DateTimeException invalid) {
      throw new StartRefusedException(
          "Invalid @Recurring on %s: %s".formatted(owner, invalid.getMessage()),
          "Correct the annotation, its properties or the method.",
          invalid);
    }
  }
}
