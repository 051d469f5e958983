package dev.synod.patterns.schedule;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.LocalDateTime;
import java.time.temporal.Temporal;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An expression that Spring's {@code CronExpression} has parsed. The class is bound at run time,
 * because this module has no dependencies and only cron expressions need it.
 */
record CronLibrary(Object expression, Method next) {
  private static final String TYPE = "org.springframework.scheduling.support.CronExpression";

  /**
   * Parses six fields.
   *
   * @throws IllegalArgumentException if they are invalid
   * @throws IllegalStateException if the library is missing
   */
  static CronLibrary parse(String fields) {
    try {
      Class<?> type = Class.forName(TYPE);
      Object parsed = call(type.getMethod("parse", String.class), null, fields).orElseThrow();
      return new CronLibrary(parsed, type.getMethod("next", Temporal.class));
    } catch (ClassNotFoundException | NoSuchMethodException | LinkageError missing) {
      throw new IllegalStateException(
          "cron expressions need org.springframework:spring-context 6 or later on the class path;"
              + " add it, or use Schedule.every",
          missing);
    }
  }

  /** Returns the first matching local time after the given one. */
  Optional<LocalDateTime> after(LocalDateTime time) {
    return call(next, expression, time).map(LocalDateTime.class::cast);
  }

  private static Optional<Object> call(Method method, @Nullable Object target, Object argument) {
    try {
      return Optional.ofNullable(method.invoke(target, argument));
    } catch (InvocationTargetException | IllegalAccessException failure) {
      if (failure.getCause() instanceof RuntimeException thrown) {
        throw thrown;
      }
      throw new IllegalStateException("cannot call " + method, failure);
    }
  }
}
