package dev.synod.patterns.call;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;

/**
 * Counts the recent calls to a service, for the retry budget and for the throttle. Lock-free.
 *
 * <p>Counts decay with each span of time. The budget's counts lose a twelfth, so that the budget
 * outlasts a short outage. The throttle's counts lose half, so that the throttle soon notices the
 * end of an outage.
 *
 * <p>Source of the throttle: Beyer et al., Site Reliability Engineering, 2016, chapter 21. There, a
 * client that refuses nearly all attempts needs minutes to notice that the service is back. This
 * throttle refuses at most nine of ten, and none after {@value #LEAST} accepted attempts in a row.
 */
final class RecentCalls {

  /** Counts nothing. */
  static final RecentCalls NONE = new RecentCalls(() -> 0, 0, 0);

  static final long SPAN_NANOS = 5_000_000_000L;

  /** The throttle and the budget ignore this many failures and retries. */
  static final int LEAST = 10;

  private static final int MOST_SPANS = 100;
  private static final double MOST_REFUSED = 0.9;

  private final LongSupplier clock;
  private final double share;
  private final double tolerance;
  private final AtomicReference<Span> current;
  private final AtomicInteger acceptedInARow = new AtomicInteger();
  private volatile boolean throttling;

  /**
   * The counts of a span of time, and the decayed ones of the spans before it.
   *
   * @param calls first attempts
   * @param repeated retries and hedges
   * @param overloaded attempts that the service did not accept
   * @param refused attempts that were not made
   */
  private record Span(
      long end,
      DecayedCounts before,
      AtomicLong calls,
      AtomicLong repeated,
      AtomicLong overloaded,
      AtomicLong refused) {

    Span(long end, DecayedCounts before) {
      this(end, before, new AtomicLong(), new AtomicLong(), new AtomicLong(), new AtomicLong());
    }

    double allCalls() {
      return before.calls + calls.get();
    }

    double allRepeated() {
      return before.repeated + repeated.get();
    }

    double requests() {
      return before.requests + calls.get() + repeated.get() + refused.get();
    }

    double accepted() {
      return before.accepted + calls.get() + repeated.get() - overloaded.get();
    }

    Span next(long now) {
      DecayedCounts decayed =
          new DecayedCounts(allCalls(), allRepeated(), requests(), accepted()).decay();
      long until = end + SPAN_NANOS;
      for (int spans = 1; until - now <= 0 && spans < MOST_SPANS; spans++) {
        decayed = decayed.decay();
        until += SPAN_NANOS;
      }
      return new Span(until - now > 0 ? until : now + SPAN_NANOS, decayed);
    }
  }

  /** The counts of earlier spans, after decay. */
  private record DecayedCounts(double calls, double repeated, double requests, double accepted) {

    DecayedCounts decay() {
      return new DecayedCounts(calls * 11 / 12, repeated * 11 / 12, requests / 2, accepted / 2);
    }
  }

  /**
   * Starts with no calls.
   *
   * @param clock in nanoseconds, which may be a little late
   * @param share of the calls that may be repeated
   * @param tolerance requests for each that is accepted, before some are refused; K in the source
   */
  RecentCalls(LongSupplier clock, double share, double tolerance) {
    this.clock = clock;
    this.share = share;
    this.tolerance = tolerance;
    current =
        new AtomicReference<>(
            new Span(clock.getAsLong() + SPAN_NANOS, new DecayedCounts(0, 0, 0, 0)));
  }

  /** Returns empty counts with the same settings and another clock. */
  RecentCalls on(LongSupplier other) {
    return new RecentCalls(other, share, tolerance);
  }

  private Span span() {
    long now = clock.getAsLong();
    Span span = current.get();
    while (span.end - now <= 0) {
      Span next = span.next(now);
      span = current.compareAndSet(span, next) ? next : current.get();
    }
    return span;
  }

  /** Counts calls. */
  void called(int calls) {
    span().calls.addAndGet(calls);
  }

  /**
   * Counts an attempt that the service did not accept: it was down, too slow or overloaded.
   *
   * @return whether the service seems overloaded; the caller then flushes its counts and calls
   *     {@link #throttle}
   */
  boolean overloaded() {
    Span span = span();
    span.overloaded.incrementAndGet();
    if (throttling) {
      acceptedInARow.set(0);
      return false;
    }
    return excess(span) > 0;
  }

  /** Begins to refuse some attempts, if the service is overloaded. */
  void throttle() {
    if (excess(span()) > 0) {
      acceptedInARow.set(0);
      throttling = true;
    }
  }

  /** Counts an accepted attempt. Needed only while the throttle refuses some. */
  void accepted() {
    if (acceptedInARow.incrementAndGet() == LEAST) {
      Span span = span();
      DecayedCounts budget = new DecayedCounts(span.allCalls(), span.allRepeated(), 0, 0);
      current.compareAndSet(span, new Span(span.end, budget));
      throttling = false;
    }
  }

  /** Takes one retry or hedge from the budget; returns false if the budget is used up. */
  boolean repeat() {
    Span span = span();
    double most = share * span.allCalls() + (share > 0 ? LEAST : 0) - span.before.repeated;
    while (true) {
      long repeated = span.repeated.get();
      if (repeated + 1 > most) {
        return false;
      }
      if (span.repeated.compareAndSet(repeated, repeated + 1)) {
        return true;
      }
    }
  }

  /** Whether some attempts have to be refused: {@link #refuses} decides which. */
  boolean isThrottling() {
    return throttling;
  }

  /**
   * Whether the throttle refuses this attempt.
   *
   * @param random uniformly distributed from 0 to below 1
   */
  boolean refuses(double random) {
    Span span = span();
    double refused = refusals(span);
    if (refused <= 0) {
      throttling = false;
      return false;
    }
    if (random >= refused) {
      return false;
    }
    span.refused.incrementAndGet();
    return true;
  }

  private double refusals(Span span) {
    return Math.min(MOST_REFUSED, excess(span) / (span.requests() + 1));
  }

  /** The number of requests beyond those that the accepted ones allow. */
  private double excess(Span span) {
    return tolerance == 0 ? 0 : span.requests() - LEAST - tolerance * span.accepted();
  }
}
