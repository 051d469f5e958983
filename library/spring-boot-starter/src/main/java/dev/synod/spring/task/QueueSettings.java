package dev.synod.spring.task;

import static java.util.Objects.requireNonNullElse;

import dev.synod.patterns.lease.Backoff;
import dev.synod.patterns.queue.RateLimit;
import dev.synod.patterns.task.TaskOptions;
import dev.synod.patterns.task.TaskRuntime;
import dev.synod.spring.StartRefusedException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Binder;

/** Combines the options in the code with {@code synod.tasks.*}. */
final class QueueSettings implements TaskRuntime.Settings {

  private static final Backoff WIDEST_BACKOFF =
      new Backoff(Duration.ofNanos(1), Duration.ofDays(1));

  private static final Logger LOG = LoggerFactory.getLogger(QueueSettings.class);

  private final TaskOptions defaults;
  private final Map<String, TaskProperties.Queue> queues;
  private final Map<String, RateLimit> rateLimits;
  private final PoolShare poolShare;

  QueueSettings(TaskProperties set, Binder binder, Supplier<OptionalInt> poolSize) {
    this.poolShare = PoolShare.read(binder, poolSize);
    this.rateLimits = RateLimits.read(binder);
    this.queues = set.queues();
    this.defaults =
        new TaskOptions(
            set.concurrency(),
            set.attempts(),
            new Backoff(set.minBackoff(), set.maxBackoff()),
            set.afterDeadLetter(),
            set.timeout(),
            set.lease(),
            set.pollInterval(),
            set.retention());
  }

  /** Checks the properties of all queues, including those that are declared after the startup. */
  void checkQueues() {
    TaskOptions lenient = TaskOptions.DEFAULT.withBackoff(WIDEST_BACKOFF);
    queues.values().forEach(queue -> override(lenient, queue));
  }

  @Override
  public TaskOptions options(String queue, Optional<TaskOptions> declared) {
    TaskOptions options = declared.orElse(defaults);
    // Several keys can select a queue. The first is that of the source with the highest precedence.
    for (var set : List.copyOf(queues.entrySet()).reversed()) {
      try {
        options = selects(set.getKey(), queue) ? override(options, set.getValue()) : options;
      } catch (IllegalArgumentException invalid) {
        // After checkQueues, only the two backoffs can contradict each other.
        throw new StartRefusedException(
            "%1$s.min-backoff or %1$s.max-backoff does not fit the queue's other options: %2$s"
                .formatted("synod.tasks.queues." + set.getKey(), invalid.getMessage()),
            "Set both properties.",
            invalid);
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

  @Override
  public OptionalInt maxTransactionalHandlers() {
    return poolShare.handlers();
  }

  PoolShare poolShare() {
    return poolShare;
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

  @Override
  public void reportRateLimit(String queue, RateLimit limit) {
    LOG.info(
        "Queue '{}' starts one task every {} s on all instances together, even after an idle"
            + " period, because its rate limit spreads {} tasks evenly. For a quota that allows"
            + " bursts, use SharedRateLimit in the handler",
        queue,
        BigDecimal.valueOf(limit.spacingMicros(), 6)
            .round(new MathContext(3))
            .stripTrailingZeros()
            .toPlainString(),
        limit.tasks());
  }
}
