package dev.synod.spring.task;

import dev.synod.spring.StartRefusedException;
import java.util.OptionalInt;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Binder;

/**
 * The part of the connection pool that transactional handlers may occupy. Adding a component to
 * {@link TaskProperties} would break the programs that construct or deconstruct that record.
 *
 * @param poolSize returns empty if the size is unknown
 */
record PoolShare(OptionalInt configured, Supplier<OptionalInt> poolSize) {
  private static final Logger LOG = LoggerFactory.getLogger(PoolShare.class);
  private static final String PROPERTY = "synod.tasks.max-transactional-handlers";

  static PoolShare read(Binder binder, Supplier<OptionalInt> poolSize) {
    Integer set = binder.bind(PROPERTY, Integer.class).orElse(null);
    if (set != null && set < 1) {
      throw new StartRefusedException(
          "The value of %s is %d, expected at least 1.".formatted(PROPERTY, set),
          "Correct the property, or remove it to use half of the connection pool.",
          null);
    }
    return new PoolShare(set == null ? OptionalInt.empty() : OptionalInt.of(set), poolSize);
  }

  /** Returns the limit: half of the pool by default, and none if its size is unknown. */
  OptionalInt handlers() {
    return configured.isPresent()
        ? configured
        : poolSize.get().stream().map(size -> Math.max(1, size / 2)).findFirst();
  }

  /**
   * Logs a limit that is missing, that holds handlers back, or that leaves no connection free.
   *
   * @param concurrency the sum over the queues with transactional handlers
   * @param listeners the number of connections that notifications use
   */
  void report(int concurrency, int listeners) {
    int running = Math.min(concurrency, handlers().orElse(concurrency));
    OptionalInt size = poolSize.get();
    if (size.isPresent() && running + listeners >= size.getAsInt()) {
      LOG.warn(
          "Tasks can exhaust the connection pool of {}: transactional handlers use up to {}"
              + " connections, and notifications use {}. Enlarge the pool, or reduce {}",
          size.getAsInt(),
          running,
          listeners,
          PROPERTY);
    } else if (handlers().isEmpty()) {
      LOG.info(
          "The size of the connection pool is unknown, so transactional handlers use up to {}"
              + " connections. Set {} to limit them",
          running,
          PROPERTY);
    } else if (running < concurrency) {
      LOG.info(
          "At most {} transactional handlers run at once, although their queues allow {}. The"
              + " limit is {}, which defaults to half of the connection pool",
          running,
          concurrency,
          PROPERTY);
    }
  }
}
