package dev.synod.spring.job;

import dev.synod.patterns.work.StrictMode;
import dev.synod.spring.StartRefusedException;
import dev.synod.spring.proxy.SelfInvocations;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.ClassUtils;

/** Validates the beans that have jobs, and gives each job of each bean a name of its own. */
final class JobBeans {

  private static final Logger LOG = LoggerFactory.getLogger(JobBeans.class);

  private final UnaryOperator<String> resolver;
  private final Predicate<String> isSingleton;
  private final List<Singleton> singletons = new CopyOnWriteArrayList<>();

  /** The bean of each scheduled method that has an explicit name. */
  private final Map<Method, String> named = new ConcurrentHashMap<>();

  private record Singleton(String name, Class<?> type, Object target) {}

  /**
   * Creates an empty registry.
   *
   * @param resolver of placeholders and expressions
   * @param isSingleton tests the name of a bean
   */
  JobBeans(UnaryOperator<String> resolver, Predicate<String> isSingleton) {
    this.resolver = resolver;
    this.isSingleton = isSingleton;
  }

  /** Adds a bean, or throws {@link StartRefusedException} if one of its jobs would not work. */
  void add(String name, Object bean) {
    Class<?> type = typeOf(bean);
    boolean singleton = isSingleton.test(name);
    MethodIntrospector.selectMethods(
            type, (Method method) -> AnnotationUtils.findAnnotation(method, OnOneInstance.class))
        .forEach((method, how) -> {
          requireInterceptable(type, method);
          Job job = Job.of(type.getName(), method, how, resolver);
          checkSelfInvocations(type, method, job);
          if (singleton && !how.name().isEmpty() && !job.schedules().isEmpty()) {
            requireOneBean(method, job, name);
          }
        });
    if (singleton) {
      singletons.add(new Singleton(name, type, targetOf(bean)));
    }
  }

  /**
   * Returns the job of a call. The bean's name is part of its name if the class has several beans.
   */
  @SuppressWarnings("ReferenceEquality") // Equal beans still have separate jobs.
  Job job(Object bean, Method called) {
    Class<?> type = typeOf(bean);
    Object target = targetOf(bean);
    List<Singleton> siblings = singletons.stream().filter(each -> each.type() == type).toList();
    String suffix =
        siblings.stream()
            .filter(each -> siblings.size() > 1 && each.target() == target)
            .map(each -> "#" + each.name())
            .findFirst()
            .orElse("");
    Method method = AopUtils.getMostSpecificMethod(called, type);
    OnOneInstance how =
        Objects.requireNonNull(AnnotationUtils.findAnnotation(method, OnOneInstance.class));
    return Job.of(type.getName() + suffix, method, how, resolver);
  }

  private static Class<?> typeOf(Object bean) {
    return ClassUtils.getUserClass(AopProxyUtils.ultimateTargetClass(bean));
  }

  private static Object targetOf(Object bean) {
    Object target = AopProxyUtils.getSingletonTarget(bean);
    return target == null ? bean : targetOf(target);
  }

  private static void requireInterceptable(Class<?> type, Method method) {
    int unseen = Modifier.PRIVATE | Modifier.STATIC | Modifier.FINAL;
    if (method.getReturnType() != void.class
        || (method.getModifiers() & unseen) != 0
        || Modifier.isFinal(type.getModifiers())) {
      throw new StartRefusedException(
          "@OnOneInstance cannot be applied to %s.".formatted(method),
          "The method must return void, and must not be private, static, final or declared in a"
              + " final class.",
          null);
    }
  }

  /** Outside strict mode, a scheduled job may also be called directly, for example at startup. */
  private static void checkSelfInvocations(Class<?> type, Method method, Job job) {
    List<String> callers = SelfInvocations.of(type, method, OnOneInstance.class);
    if (callers.isEmpty()) {
      return;
    }
    String problem =
        ("%s.%s calls %s by self-invocation, which bypasses @OnOneInstance, so that call would run"
                + " on every instance.")
            .formatted(type.getName(), callers.getFirst(), method.getName());
    if (job.schedules().isEmpty() || StrictMode.isEnabled()) {
      throw new StartRefusedException(
          problem,
          "Put @OnOneInstance on the calling method, or move the job to another bean.",
          null);
    }
    LOG.warn(problem);
  }

  private void requireOneBean(Method method, Job job, String bean) {
    String first = named.putIfAbsent(method, bean);
    if (first != null && !first.equals(bean)) {
      throw new StartRefusedException(
          ("The beans '%s' and '%s' share the job name '%s', so only one of them"
                  + " would run at each scheduled time.")
              .formatted(first, bean, job.name()),
          ("Remove the name from @OnOneInstance on %s, or override the method"
                  + " with a different name in each bean.")
              .formatted(method.getName()),
          null);
    }
  }
}
