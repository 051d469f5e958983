package dev.synod.patterns.task;

import dev.synod.patterns.queue.RateLimit;
import java.util.Optional;

/**
 * The options of a handler that are set on {@link Tasks}. Adding components to {@link TaskOptions}
 * would break the record patterns of existing programs.
 */
record Execution(boolean virtualThreads, int crashLimit, Optional<RateLimit> rateLimit) {
  static final Execution DEFAULT = new Execution(false, 3, Optional.empty());

  Execution inVirtualThreads() {
    return new Execution(true, crashLimit, rateLimit);
  }

  Execution withCrashLimit(int crashes) {
    return new Execution(virtualThreads, crashes, rateLimit);
  }

  Execution withRateLimit(RateLimit limit) {
    return new Execution(virtualThreads, crashLimit, Optional.of(limit));
  }
}
