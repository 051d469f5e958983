package dev.synod.spring.call;

import dev.synod.patterns.call.Admission;
import dev.synod.patterns.call.CallRefusedException;
import dev.synod.patterns.host.Host;
import dev.synod.patterns.host.JvmHost;
import dev.synod.patterns.limit.Rate;
import dev.synod.patterns.limit.SharedRateLimit;
import dev.synod.patterns.store.StoreException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Admits the attempts that a shared rate limit allows. An attempt waits for its permit inside the
 * bulkhead, which therefore also bounds the waiting threads.
 *
 * @param bulkhead null if the calls have none
 */
record RateLimitedAdmission(String service, SharedRateLimit permits, @Nullable Admission bulkhead)
    implements Admission {

  /** The clock of the deadlines, which a simulation replaces. */
  private static final Host CLOCK = new JvmHost();

  /** Returns a rate with the burst allowance of {@link Rate#perSecond}. */
  static Rate rate(int calls, Duration period) {
    return new Rate(calls, period, Math.max(2, 500L * calls / Math.max(1, period.toMillis())));
  }

  @Override
  public long enter(long deadline) throws InterruptedException {
    long ticket = bulkhead == null ? 0 : bulkhead.enter(deadline);
    boolean admitted = false;
    try {
      // The other half of the time is for the attempt, whose outcome a timeout would leave unknown.
      admitted = permits.acquire(Duration.ofNanos(Math.max(0, deadline - CLOCK.nanoTime()) / 2));
    } catch (StoreException failure) {
      throw new CallRefusedException(
          "the rate limit of %s is unavailable: %s".formatted(service, failure.getMessage()));
    } finally {
      if (!admitted) {
        leave(ticket, Ending.IGNORED);
      }
    }
    if (!admitted) {
      throw new CallRefusedException("the rate limit of " + service + " is reached");
    }
    return ticket;
  }

  @Override
  public void leave(long ticket, Ending ending) {
    if (bulkhead != null) {
      bulkhead.leave(ticket, ending);
    }
  }

  @Override
  public void abandon(long ticket, Ending ending) {
    if (bulkhead != null) {
      bulkhead.abandon(ticket, ending);
    }
  }
}
