package dev.synod.patterns.call;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.host.Host;
import dev.synod.patterns.host.JvmHost;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.SocketTimeoutException;
import java.nio.channels.ClosedByInterruptException;
import java.sql.SQLException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTransientException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A builder for {@link Calls}. */
public final class CallsBuilder {

  private static final int MOST_ATTEMPTS = 100;
  static final double USUAL_BUDGET = 0.1;
  static final double USUAL_TOLERANCE = 2;

  private final String service;
  private final List<Consumer<? super CallEvent>> observers = new ArrayList<>();
  private Deadlines deadlines = Deadlines.ofJvm();
  private int maxAttempts = 3;
  private long timeoutNanos = Duration.ofSeconds(1).toNanos();
  private long deadlineNanos;
  private long waitNanos = Duration.ofMillis(100).toNanos();
  private long maxWaitNanos = Duration.ofSeconds(10).toNanos();
  private Jitter jitter = Jitter.FULL;
  private double retryBudget = USUAL_BUDGET;
  private double tolerance = USUAL_TOLERANCE;
  private Predicate<? super Exception> passing = CallsBuilder::isTransient;
  private Predicate<? super Exception> retried = failure -> true;
  private @Nullable RecentCalls shared;
  private @Nullable Hedge hedge;
  private boolean inOwnThreads;
  private boolean clientRetriesDisabled;
  private @Nullable Admission admission;
  private @Nullable Duration keyLifetime;
  private List<Integer> resultStatuses = List.of(402);
  private Consumer<Object> responseCheck = outcome -> {};

  CallsBuilder(String service) {
    this.service = service;
  }

  /** Sets the maximum number of attempts, including the first, from 1 to 100. Default: 3. */
  public CallsBuilder maxAttempts(int attempts) {
    if (attempts < 1 || attempts > MOST_ATTEMPTS) {
      throw new IllegalArgumentException(
          "maxAttempts must be between 1 and %d, but was %d".formatted(MOST_ATTEMPTS, attempts));
    }
    maxAttempts = attempts;
    return this;
  }

  /**
   * Sets the timeout for each attempt, at least 1 ms. The calling thread is interrupted when the
   * timeout expires. If the attempt ignores the interrupt, the call waits for it unless {@link
   * #inOwnThreads} is set. Default: 1 s.
   */
  public CallsBuilder timeoutDuration(Duration timeout) {
    timeoutNanos = atLeastMilli("timeoutDuration", timeout);
    return this;
  }

  /**
   * Sets the total time allowed for all attempts and backoff delays, at least 1 ms. If an attempt
   * ignores interrupts, the call overruns the deadline unless {@link #inOwnThreads} is set.
   * Default: the sum of all timeouts and maximum delays.
   */
  public CallsBuilder deadline(Duration deadline) {
    deadlineNanos = atLeastMilli("deadline", deadline);
    return this;
  }

  /**
   * Sets the upper bound of the random delay before the first retry. The bound doubles with each
   * retry, and zero disables backoff. Default: 100 ms.
   */
  public CallsBuilder waitDuration(Duration wait) {
    waitNanos = Durations.nanos("waitDuration", wait);
    return this;
  }

  /** Sets the maximum delay before any retry. Default: 10 s. */
  public CallsBuilder maxWaitDuration(Duration wait) {
    maxWaitNanos = Durations.nanos("maxWaitDuration", wait);
    return this;
  }

  /** Sets how backoff delays are randomized. Default: {@link Jitter#FULL}. */
  public CallsBuilder jitter(Jitter chosen) {
    jitter = chosen;
    return this;
  }

  /**
   * Sets the retry budget as a fraction of the calls made in roughly the last minute. Retries and
   * hedged attempts are limited to that fraction plus ten. The value ranges from 0, which disables
   * both, to 1. Default: 0.1.
   */
  public CallsBuilder retryBudget(double share) {
    if (!(share >= 0 && share <= 1)) {
      throw new IllegalArgumentException("retryBudget must be between 0 and 1, but was " + share);
    }
    retryBudget = share;
    return this;
  }

  /**
   * Sets the predicate that identifies transient failures, which are retried. By default, these are
   * {@link IOException}, {@link TimeoutException} and transient JDBC exceptions. An attempt that is
   * interrupted because it timed out is always retried; any other {@link InterruptedException} is
   * never retried.
   *
   * <p>Transient failures also count toward the circuit breaker and trigger the fallback.
   *
   * @param passes the predicate to use instead of the default
   */
  public CallsBuilder retryOnException(Predicate<? super Exception> passes) {
    passing = failure -> !(failure instanceof InterruptedException) && passes.test(failure);
    return this;
  }

  /**
   * Retries only those transient failures that match a predicate. The others still count toward the
   * circuit breaker and trigger the fallback. The predicate sees a timeout as a {@link
   * DeadlineExceededException}. Default: all transient failures are retried.
   */
  public CallsBuilder retryOnlyIf(Predicate<? super Exception> isRetried) {
    retried = isRetried;
    return this;
  }

  /**
   * Uses the retry budget and the circuit breaker of another instance, in place of those that this
   * builder describes. Use it for endpoints of one service that need different timeouts.
   */
  public CallsBuilder shareBudgetWith(Calls other) {
    shared = other.recentCalls();
    return this;
  }

  /**
   * Enables hedging: sends a second attempt if the first takes longer than the given delay, which
   * must be at least 1 ms. Attempts then run in separate threads, without the caller's thread-local
   * state such as its transaction or trace context. Default: disabled.
   */
  public CallsBuilder hedgeAfter(Duration delay) {
    hedge = new Hedge(atLeastMilli("hedgeAfter", delay), new Latencies());
    return this;
  }

  /**
   * Enables hedging with a delay equal to the p95 latency of recent calls.
   *
   * @see #hedgeAfter
   */
  public CallsBuilder hedgeAfterP95() {
    hedge = new Hedge(0, new Latencies());
    return this;
  }

  /**
   * Runs attempts in separate threads, so that a call returns at its deadline even if an attempt
   * ignores interrupts. Socket and database reads on platform threads typically ignore them. Such
   * an attempt continues in the background until its client times out, and keeps its permit
   * meanwhile. Attempts do not see the caller's thread-local state, such as its transaction or
   * trace context. Default: attempts run in the calling thread.
   */
  public CallsBuilder inOwnThreads() {
    inOwnThreads = true;
    return this;
  }

  /**
   * Declares that automatic retries are disabled in this service's client, which suppresses the
   * warning logged by {@link Calls#once}. This method does not configure the client.
   */
  public CallsBuilder clientRetriesDisabled() {
    clientRetriesDisabled = true;
    return this;
  }

  /**
   * Disables the circuit breaker. By default, when a service accepts fewer than half of the
   * attempts, some calls are rejected locally, so that the service receives about twice as many
   * requests as it accepts.
   */
  public CallsBuilder withoutCircuitBreaker() {
    tolerance = 0;
    return this;
  }

  /**
   * Sets how long the service remembers an idempotency key, at least 1 ms. A later retry could take
   * effect again, so {@link Calls#keyed} does not send it: the task becomes a dead letter, or the
   * saga is parked. Default: 24 hours with {@code synod.strict=true}, and otherwise unlimited.
   */
  public CallsBuilder keyLifetime(Duration lifetime) {
    atLeastMilli("keyLifetime", lifetime);
    keyLifetime = lifetime;
    return this;
  }

  /**
   * Sets the client errors, from 400 to 499, with which the service only declines a request,
   * without any effect. After a request with the same key may have arrived, any other client error
   * leaves the outcome unknown, unless it has the header {@code Idempotent-Replayed: true}.
   * Default: 402.
   */
  public CallsBuilder resultStatuses(List<Integer> statuses) {
    if (statuses.stream().anyMatch(status -> status < 400 || status > 499)) {
      throw new IllegalArgumentException(
          "resultStatuses must be between 400 and 499, but were " + statuses);
    }
    resultStatuses = List.copyOf(statuses);
    return this;
  }

  /**
   * Sets the check of each result and exception in a call with a key. The check passes the response
   * that either may contain to {@link HttpCalls#requireResult}, and throws if that method does.
   */
  @Internal
  public CallsBuilder checkResponsesWith(Consumer<Object> check) {
    responseCheck = check;
    return this;
  }

  /** Sets the admission control to apply before each attempt. Default: none. */
  public CallsBuilder admission(Admission limit) {
    admission = limit;
    return this;
  }

  /** Adds an event listener. The listener runs in the calling thread and must not block. */
  public CallsBuilder onEvent(Consumer<? super CallEvent> told) {
    observers.add(told);
    return this;
  }

  /** Sets the deadline tracker to use instead of the JVM-wide one, for example in a simulation. */
  public CallsBuilder deadlines(Deadlines ofProcess) {
    deadlines = ofProcess;
    return this;
  }

  /** Creates a {@link Calls} instance, by default with its own retry budget. */
  public Calls build() {
    Host host = deadlines.host();
    long longest = Math.max(waitNanos, maxWaitNanos);
    Backoff backoff = new Backoff(jitter, waitNanos, longest, new AtomicLong(host.randomLong()));
    long deadline =
        deadlineNanos == 0 ? backoff.longestNanos(maxAttempts, timeoutNanos) : deadlineNanos;
    deadlines.expect(Math.min(timeoutNanos, deadline));
    Policy policy =
        new Policy(
            service,
            deadlines,
            timeoutNanos,
            deadline,
            backoff,
            passing,
            retried,
            shared == null ? new RecentCalls(deadlines::reading, retryBudget, tolerance) : shared,
            admission,
            new OverrunWarning(),
            List.copyOf(observers));
    // A simulated process has no real clients, and must not depend on the class path.
    boolean isSilent = clientRetriesDisabled || !(host instanceof JvmHost);
    KeyPolicy keys = new KeyPolicy(keyLifetime, resultStatuses, responseCheck);
    return new Calls(
        policy, keys, maxAttempts, hedge, inOwnThreads, new ClientRetryWarning(isSilent));
  }

  private static long atLeastMilli(String what, Duration time) {
    if (time.compareTo(Duration.ofMillis(1)) < 0) {
      throw new IllegalArgumentException(
          "%s must be at least 1 ms, but was %s".formatted(what, time));
    }
    return Durations.nanos(what, time);
  }

  /**
   * Returns whether a failure is transient by default. Use this method to extend the default in
   * {@link #retryOnException}.
   */
  public static boolean isTransient(Exception failure) {
    Throwable cause = failure instanceof UncheckedIOException ? failure.getCause() : failure;
    return (cause instanceof IOException && !isInterrupt(cause))
        || failure instanceof TimeoutException
        || failure instanceof SQLTransientException
        || failure instanceof SQLRecoverableException
        || (failure instanceof SQLException ofState && passes(ofState.getSQLState()));
  }

  /**
   * A lost connection, a rolled-back transaction, a server that stops or starts, or one without a
   * free connection. PostgreSQL's driver has no exception types for these.
   */
  private static boolean passes(@Nullable String sqlState) {
    return sqlState != null && sqlState.matches("(08|40)...|57P0[123]|53300");
  }

  /** Whether the failure is an interrupt, after which there must be no further attempt. */
  private static boolean isInterrupt(Throwable failure) {
    return failure instanceof ClosedByInterruptException
        || (failure instanceof InterruptedIOException
            && !(failure instanceof SocketTimeoutException));
  }
}
