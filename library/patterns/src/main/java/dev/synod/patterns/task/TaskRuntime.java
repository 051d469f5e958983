package dev.synod.patterns.task;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.host.Host;
import dev.synod.patterns.idempotency.JsonMapping;
import dev.synod.patterns.observation.Observer;
import dev.synod.patterns.queue.RateLimit;
import dev.synod.patterns.queue.TaskStore;
import java.util.Optional;
import java.util.OptionalInt;

/** What the queues of one process share. Frameworks and simulations supply their own parts. */
@Internal
public record TaskRuntime(
    TaskStore store,
    TaskTransactions transactions,
    Host host,
    Observer observer,
    Settings settings,
    JsonMapping json) {
  public TaskRuntime {
    observer = observer.quiet();
  }

  /** Creates a runtime without a JSON mapper. */
  public TaskRuntime(
      TaskStore store,
      TaskTransactions transactions,
      Host host,
      Observer observer,
      Settings settings) {
    this(
        store,
        transactions,
        host,
        observer,
        settings,
        new JsonMapping(value -> refuseJson(), (json, type) -> refuseJson()));
  }

  private static String refuseJson() {
    throw new IllegalStateException(
        "these queues have no JSON mapper. Declare the queue with ResultCodec.ofJson(type,"
            + " mapping)");
  }

  /** Applies external configuration to the options of a handler. */
  @FunctionalInterface
  public interface Settings {
    /** No external configuration. */
    Settings NONE = (queue, declared) -> declared.orElse(TaskOptions.DEFAULT);

    /**
     * Returns the options to use.
     *
     * @param declared the options that the code passed with the handler, if any
     */
    TaskOptions options(String queue, Optional<TaskOptions> declared);

    /**
     * Returns how many transactional handlers of all queues may run at once, if that is limited.
     */
    default OptionalInt maxTransactionalHandlers() {
      return OptionalInt.empty();
    }

    /** Is told the rate limit that applies to a new handler. */
    default void reportRateLimit(String queue, RateLimit limit) {}

    /** Returns the rate limit that replaces the one in the code, if any. */
    default Optional<RateLimit> rateLimit(String queue) {
      return Optional.empty();
    }
  }
}
