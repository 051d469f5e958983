package dev.synod.patterns.task;

import dev.synod.patterns.queue.RateLimit;
import java.util.Optional;

/**
 * The options of a handler that are set on {@link Tasks}. Adding components to {@link TaskOptions}
 * would break the record patterns of existing programs.
 *
 * @param takesKeys false for Synod's own handlers, whose failures need no record of requests
 */
record Execution(
    boolean virtualThreads, int crashLimit, Optional<RateLimit> rateLimit, boolean takesKeys) {
  static final Execution DEFAULT = new Execution(false, 3, Optional.empty(), true);

  Execution inVirtualThreads() {
    return new Execution(true, crashLimit, rateLimit, takesKeys);
  }

  Execution withCrashLimit(int crashes) {
    return new Execution(virtualThreads, crashes, rateLimit, takesKeys);
  }

  Execution withRateLimit(RateLimit limit) {
    return new Execution(virtualThreads, crashLimit, Optional.of(limit), takesKeys);
  }

  Execution withoutKeys() {
    return new Execution(virtualThreads, crashLimit, rateLimit, false);
  }
}
