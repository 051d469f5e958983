package dev.synod.spring.task;

import static java.util.Objects.requireNonNullElse;

import dev.synod.patterns.lease.Backoff;
import dev.synod.patterns.queue.RateLimit;
import dev.synod.patterns.task.TaskOptions;
import dev.synod.patterns.task.TaskRuntime;
import dev.synod.spring.StartRefusedException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Binder;

/** Combines the options in the code with {@code synod.tasks.*}. */
final class QueueSettings implements TaskRuntime.Settings {

  private final TaskOptions defaults;
  private final Map<String, TaskProperties.Queue> queues;
  private final Map<String, RateLimit> rateLimits;

  QueueSettings(TaskProperties set, Binder binder) {
    this.rateLimits = RateLimits.read(binder);
    this.queues = set.queues();
    this.defaults =
        validated(
            "synod.tasks",
            () ->
                new TaskOptions(
                    set.concurrency(),
                    set.attempts(),
                    new Backoff(set.minBackoff(), set.maxBackoff()),
                    set.afterDeadLetter(),
                    set.timeout(),
                    set.lease(),
                    set.pollInterval(),
                    set.retention()));
  }

  @Override
  public TaskOptions options(String queue, Optional<TaskOptions> declared) {
    TaskOptions options = declared.orElse(defaults);
    for (Map.Entry<String, TaskProperties.Queue> set : queues.entrySet()) {
      if (selects(set.getKey(), queue)) {
        TaskOptions base = options;
        options =
            validated("synod.tasks.queues." + set.getKey(), () -> override(base, set.getValue()));
      }
    }
    return options;
  }

  @Override
  public Optional<RateLimit> rateLimit(String queue) {
    return rateLimits.entrySet().stream()
        .filter(set -> selects(set.getKey(), queue))
        .map(Map.Entry::getValue)
        .findFirst();
  }

  /** Returns the names under {@code synod.tasks.queues} that select none of the given queues. */
  List<String> unknown(List<String> declared) {
    return Stream.concat(queues.keySet().stream(), rateLimits.keySet().stream())
        .distinct()
        .filter(key -> declared.stream().noneMatch(queue -> selects(key, queue)))
        .toList();
  }

  /** Spring drops slashes from a map key, and environment variables lose case and hyphens too. */
  private static boolean selects(String key, String queue) {
    return key.equals(queue)
        || key.equals(queue.replace("/", ""))
        || key.equals(queue.replaceAll("[^A-Za-z0-9]", "").toLowerCase(Locale.ROOT));
  }

  private static TaskOptions override(TaskOptions base, TaskProperties.Queue set) {
    return new TaskOptions(
        requireNonNullElse(set.concurrency(), base.concurrency()),
        requireNonNullElse(set.attempts(), base.attempts()),
        new Backoff(
            requireNonNullElse(set.minBackoff(), base.backoff().first()),
            requireNonNullElse(set.maxBackoff(), base.backoff().greatest())),
        requireNonNullElse(set.afterDeadLetter(), base.afterDeadLetter()),
        requireNonNullElse(set.timeout(), base.timeout()),
        requireNonNullElse(set.lease(), base.lease()),
        requireNonNullElse(set.pollInterval(), base.pollInterval()),
        requireNonNullElse(set.retention(), base.retention()));
  }

  private static TaskOptions validated(String prefix, Supplier<TaskOptions> options) {
    try {
      return options.get();
    } catch (IllegalArgumentException invalid) {
      throw new StartRefusedException(
          "A property under %s is invalid: %s".formatted(prefix, invalid.getMessage()),
          "Correct the property.",
          invalid);
    }
  }
}
