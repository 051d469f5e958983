package dev.synod.junit.spring.workers;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Gives each Quartz scheduler its own entries in the JVM's one registry of data sources. Their
 * names come from the scheduler's, which all instances share, so every instance would otherwise use
 * the connections and transactions of the last one.
 */
final class Quartz {

  private static final String SPRING = "org.springframework.scheduling.quartz.";
  private static final AtomicInteger STORES = new AtomicInteger();

  private Quartz() {}

  static boolean isFactory(Class<?> type) {
    return is(type, SPRING + "SchedulerFactoryBean");
  }

  /** Does nothing unless the bean is a factory whose scheduler uses a data source bean. */
  @SuppressWarnings("unchecked") // The registry maps names to providers.
  static void separate(Object bean) {
    if (!isFactory(bean.getClass())) {
      return;
    }
    Object scheduler = Slot.of(bean, "scheduler").get();
    if (scheduler == null || !is(scheduler.getClass(), "org.quartz.impl.StdScheduler")) {
      return;
    }
    Object resources = Slot.of(Slot.of(scheduler, "sched").value(), "resources").value();
    Object store = Slot.of(resources, "jobStore").value();
    if (!is(store.getClass(), SPRING + "LocalDataSourceJobStore")) {
      return;
    }
    Class<?> registry =
        ClassUtils.resolveClassName(
            "org.quartz.utils.DBConnectionManager", scheduler.getClass().getClassLoader());
    Method getter = Objects.requireNonNull(ReflectionUtils.findMethod(registry, "getInstance"));
    Object instance = Objects.requireNonNull(ReflectionUtils.invokeMethod(getter, null));
    Map<String, Object> providers = (Map<String, Object>) Slot.of(instance, "providers").value();
    String suffix = "#" + STORES.incrementAndGet();
    for (String field : List.of("dsName", "nonManagedTxDsName")) {
      Slot name = Slot.of(store, field);
      providers.put(name.value() + suffix, Objects.requireNonNull(providers.get(name.value())));
      name.set(name.value() + suffix);
    }
  }

  /** Returns the keys of the triggers in the store of a factory's scheduler. */
  static List<String> triggers(Object factory) {
    Object scheduler = Slot.of(factory, "scheduler").get();
    if (scheduler == null || call(scheduler, "isShutdown").equals(true)) {
      return List.of();
    }
    Class<?> matcher =
        ClassUtils.resolveClassName(
            "org.quartz.impl.matchers.GroupMatcher", scheduler.getClass().getClassLoader());
    Object any = ReflectionUtils.invokeMethod(ClassUtils.getMethod(matcher, "anyGroup"), null);
    Method getter = ClassUtils.getMethod(scheduler.getClass(), "getTriggerKeys", matcher);
    Object keys = Objects.requireNonNull(ReflectionUtils.invokeMethod(getter, scheduler, any));
    return ((Set<?>) keys).stream().map(Object::toString).sorted().toList();
  }

  /** Returns the key of the trigger that has fired a job with this context. */
  static String triggerOf(Object context) {
    return keyOf(call(context, "getTrigger"));
  }

  static String keyOf(Object trigger) {
    return call(trigger, "getKey").toString();
  }

  static String neverDue(String trigger) {
    return "the Quartz trigger " + trigger + ", which was never due";
  }

  private static Object call(Object target, String name) {
    Method method = ClassUtils.getMethod(target.getClass(), name);
    return Objects.requireNonNull(ReflectionUtils.invokeMethod(method, target));
  }

  /** Returns a visitor of fields that passes on only the next times of triggers. */
  static BiConsumer<String, Object> dueTimes(BiConsumer<String, Object> visitor) {
    return (field, value) -> {
      if (field.startsWith("org.quartz.") && field.endsWith(".nextFireTime")) {
        visitor.accept(field, value);
      }
    };
  }

  private static boolean is(Class<?> type, String name) {
    Class<?> parent = type.getSuperclass();
    return type.getName().equals(name) || (parent != null && is(parent, name));
  }
}
