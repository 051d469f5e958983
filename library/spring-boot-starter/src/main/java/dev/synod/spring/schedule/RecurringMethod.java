package dev.synod.spring.schedule;

import dev.synod.patterns.schedule.Missed;
import dev.synod.patterns.schedule.Occurrence;
import dev.synod.patterns.schedule.RecurringTasks;
import dev.synod.patterns.schedule.RunPeriod;
import dev.synod.patterns.schedule.Schedule;
import dev.synod.patterns.task.Task;
import dev.synod.patterns.task.Tasks;
import dev.synod.patterns.work.StrictMode;
import dev.synod.spring.job.OnOneInstance;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.sql.Connection;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.springframework.aop.support.AopUtils;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.util.ReflectionUtils;

/**
 * A method that is annotated with {@link Recurring}. Its operations throw a runtime exception if
 * the annotation or the signature is invalid.
 *
 * @param type the class of the bean, without its proxies
 * @param resolver of placeholders and expressions
 */
record RecurringMethod(
    Class<?> type, Method method, Recurring how, UnaryOperator<String> resolver) {

  String name() {
    return how.name().isEmpty()
        ? type.getSimpleName() + "." + method.getName()
        : resolver.apply(how.name());
  }

  /** Returns the schedule, or empty if it is disabled. */
  Optional<Schedule> schedule() {
    String cron = resolver.apply(how.cron()).strip();
    String every = resolver.apply(how.every()).strip();
    String zone = resolver.apply(how.zone()).strip();
    require(cron.isEmpty() != every.isEmpty(), "exactly one of cron and every must be set");
    if ((cron + every).equals(Recurring.DISABLED)) {
      return Optional.empty();
    }
    require(every.isEmpty() || zone.isEmpty(), "a fixed interval has no time zone");
    Schedule schedule =
        every.isEmpty()
            ? Schedule.cron(cron, ZoneId.of(zone.isEmpty() ? "UTC" : zone))
            : Schedule.every(DurationStyle.detectAndParse(every));
    String start = resolver.apply(how.startingAt()).strip();
    if (!start.isEmpty()) {
      schedule = schedule.startingAt(Instant.parse(start));
    }
    String end = resolver.apply(how.endingAt()).strip();
    if (!end.isEmpty()) {
      require(
          !StrictMode.isEnabled()
              || how.missed() != Missed.SKIP
              || !List.of(method.getParameterTypes()).contains(RunPeriod.class),
          "if the last occurrence before endingAt is missed, no run covers its period; use missed ="
              + " LATEST");
      schedule = schedule.endingAt(Instant.parse(end));
    }
    return Optional.of(schedule.withMissed(how.missed()).withOverlap(how.overlap()));
  }

  void checkSignature() {
    require(
        method.getReturnType() == void.class && !isAsync(),
        "the method must return void and must not be @Async, because its task is complete when it"
            + " returns");
    require(
        (method.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC)) == 0,
        "the method must not be private or static");
    require(
        Stream.of(Scheduled.class, Schedules.class, OnOneInstance.class)
            .noneMatch(other -> AnnotatedElementUtils.hasAnnotation(method, other)),
        "it replaces @Scheduled and @OnOneInstance, and cannot be combined with them");
    for (Class<?> parameter : method.getParameterTypes()) {
      require(
          List.of(Occurrence.class, RunPeriod.class, Instant.class, Task.class).contains(parameter)
              || (parameter == Connection.class && how.inTransaction()),
          "a parameter has the type %s, expected Occurrence, RunPeriod, Instant, Task or, with"
                  .formatted(parameter.getSimpleName())
              + " inTransaction, Connection");
    }
  }

  private boolean isAsync() {
    return AnnotatedElementUtils.hasAnnotation(method, Async.class)
        || AnnotatedElementUtils.hasAnnotation(type, Async.class);
  }

  void declare(RecurringTasks recurring, Schedule schedule, Object bean) {
    require(
        !AopUtils.isCglibProxy(bean) || !Modifier.isFinal(method.getModifiers()),
        "the method must not be final, because its bean has a proxy");
    Method invocable = AopUtils.selectInvocableMethod(method, bean.getClass());
    ReflectionUtils.makeAccessible(invocable);
    Tasks<Occurrence> queue = recurring.declare(name(), schedule);
    if (how.inTransaction()) {
      queue.handleInTransaction((due, task, connection) ->
          invoke(
              bean,
              invocable,
              List.of(due, due.scheduledAt(), task, connection),
              () -> recurring.periodOf(task)));
    } else {
      queue.handle((due, task) ->
          invoke(
              bean,
              invocable,
              List.of(due, due.scheduledAt(), task),
              () -> recurring.periodOf(task)));
    }
  }

  /** The period takes a query, so it is read only for a parameter of its type. */
  private static void invoke(
      Object bean, Method method, List<Object> available, Supplier<RunPeriod> period)
      throws Exception {
    Object[] arguments =
        Stream.of(method.getParameterTypes())
            .map(parameter -> available.stream().filter(parameter::isInstance).findFirst())
            .map(found -> found.orElseGet(period))
            .toArray();
    try {
      method.invoke(bean, arguments);
    } catch (InvocationTargetException failure) {
      ReflectionUtils.rethrowException(failure.getTargetException());
    }
  }

  private static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new IllegalArgumentException(otherwise);
    }
  }
}
