package dev.synod.spring.task;

import dev.synod.patterns.task.TaskOptions.AfterDeadLetter;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for task queues. The options apply to handlers that were registered
 * without {@code TaskOptions}. Those under {@code queues} also override options in the code.
 *
 * <p>These properties are bound separately:
 *
 * <ul>
 *   <li>{@code synod.tasks.allow-other-tables}: Whether a task may be added on a connection to a
 *       table that only other processes poll. By default, that is an error with synod.strict, and a
 *       warning without it.
 *   <li>{@code synod.tasks.max-transactional-handlers}: Maximum number of transactional handlers of
 *       all queues that run at once in this instance. Defaults to half of the connection pool, or
 *       to no limit if its size is unknown.
 *   <li>{@code synod.tasks.queues.NAME.rate-limit}: Maximum rate at which all instances together
 *       claim the queue's tasks, such as 100/1m. Unlimited by default.
 * </ul>
 *
 * @param workersEnabled Whether this instance runs tasks. If disabled, it can still add them.
 * @param notifications Whether to wake workers with NOTIFY on PostgreSQL. Listening occupies one
 *     pooled connection.
 * @param dataSource Name of the DataSource bean that holds the tasks. Defaults to the primary one.
 * @param storeContext Whether to store the MDC and the trace context with a task.
 * @param concurrency Maximum number of tasks of one queue that run at once in this instance.
 * @param attempts Maximum number of attempts before a task becomes a dead letter.
 * @param minBackoff Backoff after the first failed attempt.
 * @param maxBackoff Maximum backoff between attempts.
 * @param afterDeadLetter Whether a dead letter blocks the later tasks of its key, or they continue.
 * @param timeout Time after which an attempt is interrupted.
 * @param lease Time after which the tasks of a crashed instance run again.
 * @param pollInterval Maximum interval between polls of an idle queue.
 * @param retention How long a finished task is stored. Its ID cannot be reused during this time.
 * @param queues Options of individual queues, by queue name.
 */
@ConfigurationProperties(prefix = "synod.tasks")
public record TaskProperties(
    @DefaultValue("true") boolean workersEnabled,
    @DefaultValue("true") boolean notifications,
    @Nullable String dataSource,
    @DefaultValue("true") boolean storeContext,
    @DefaultValue("4") int concurrency,
    @DefaultValue("100") int attempts,
    @DefaultValue("1s") Duration minBackoff,
    @DefaultValue("10m") Duration maxBackoff,
    @DefaultValue("block-key") AfterDeadLetter afterDeadLetter,
    @DefaultValue("1h") Duration timeout,
    @DefaultValue("30s") Duration lease,
    @DefaultValue("1s") Duration pollInterval,
    @DefaultValue("7d") Duration retention,
    @DefaultValue Map<String, Queue> queues) {

  /** The options of one queue. An option that is not set keeps its value. */
  public record Queue(
      @Nullable Integer concurrency,
      @Nullable Integer attempts,
      @Nullable Duration minBackoff,
      @Nullable Duration maxBackoff,
      @Nullable AfterDeadLetter afterDeadLetter,
      @Nullable Duration timeout,
      @Nullable Duration lease,
      @Nullable Duration pollInterval,
      @Nullable Duration retention) {}
}
