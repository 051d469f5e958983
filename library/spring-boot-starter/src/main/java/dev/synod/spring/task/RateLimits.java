package dev.synod.spring.task;

import dev.synod.patterns.queue.RateLimit;
import dev.synod.spring.StartRefusedException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.convert.DurationStyle;

/**
 * Reads {@code synod.tasks.queues.NAME.rate-limit}. Adding a component to {@link
 * TaskProperties.Queue} would break the programs that construct or deconstruct that record.
 */
final class RateLimits {
  private static final String PREFIX = "synod.tasks.queues";
  private static final Pattern KEY = Pattern.compile("(?i)(.+)\\.rate[-_.]?limit");

  /** A period needs a unit, because Spring would take a bare number for milliseconds. */
  private static final Pattern VALUE = Pattern.compile("(\\d{1,9}) */ *(\\d*)(ms|s|m|h|d)");

  private RateLimits() {}

  /** Returns the limits by the names in the properties, in the order of their sources. */
  static Map<String, RateLimit> read(Binder binder) {
    Map<String, RateLimit> limits = new LinkedHashMap<>();
    binder
        .bind(PREFIX, Bindable.mapOf(String.class, String.class))
        .orElseGet(Map::of)
        .forEach((property, value) -> {
          Matcher key = KEY.matcher(property);
          if (key.matches() && !value.isBlank()) {
            limits.putIfAbsent(key.group(1), parse(PREFIX + "." + property, value.strip()));
          }
        });
    return limits;
  }

  private static RateLimit parse(String property, String text) {
    try {
      Matcher value = VALUE.matcher(text);
      if (!value.matches()) {
        throw new IllegalArgumentException("expected a number of tasks and a period");
      }
      String length = value.group(2).isEmpty() ? "1" : value.group(2);
      Duration period = DurationStyle.SIMPLE.parse(length + value.group(3));
      return new RateLimit(Integer.parseInt(value.group(1)), period);
    } catch (IllegalArgumentException invalid) {
      throw new StartRefusedException(
          "The value '%s' of %s is invalid: %s".formatted(text, property, invalid.getMessage()),
          "Write the limit as in 100/1m or 5/s, with one of the units ms, s, m, h and d.",
          invalid);
    }
  }
}
