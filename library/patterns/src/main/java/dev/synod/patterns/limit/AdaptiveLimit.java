package dev.synod.patterns.limit;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import dev.synod.patterns.call.Admission;
import dev.synod.patterns.call.Admission.Ending;
import dev.synod.patterns.call.CallRefusedException;
import dev.synod.patterns.call.DeadlineExceededException;
import dev.synod.patterns.call.UnavailableException;
import dev.synod.patterns.host.Host;
import dev.synod.patterns.host.JvmHost;
import dev.synod.patterns.work.UnitOfWork;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A concurrency limiter that adapts its limit to observed latency or failures. Create one instance
 * per downstream dependency, or one for all incoming requests of a service. This class is
 * thread-safe.
 *
 * <p>Prefer {@link #call}. Use {@link #tryAcquire}, {@link #acquire} and {@link #release} in
 * filters and clients where a call starts and completes in different methods. These methods do not
 * allocate memory unless a call has to wait.
 */
public final class AdaptiveLimit {

  private static final long LONGEST_WAIT_NANOS = Duration.ofDays(1).toNanos();

  /**
   * The permit of a call whose latency is not measured. Other permits are odd numbers that encode
   * the start time of the call.
   */
  private static final long UNTIMED = 2;

  private final Host host;
  private final Permits permits;
  private final LatencySampler measurement;
  private final AdmissionQueue queue;
  private final Map<Criticality, LongAdder> refused = new EnumMap<>(Criticality.class);

  /**
   * A call that runs under the limit.
   *
   * @param <T> the result type
   * @param <X> the exception type
   */
  @FunctionalInterface
  public interface Call<T extends @Nullable Object, X extends Exception> {

    /** Makes the call. */
    T run() throws X;
  }

  /** Creates a limiter with the default options. */
  public AdaptiveLimit() {
    this(new JvmHost(), LimitOptions.DEFAULT);
  }

  /** Creates a limiter with the given options. */
  public AdaptiveLimit(LimitOptions options) {
    this(new JvmHost(), options);
  }

  /** Creates a limiter that runs on the given host, such as a simulated one. */
  public AdaptiveLimit(Host host, LimitOptions options) {
    this.host = host;
    permits = new Permits(options.initial());
    measurement = new LatencySampler(LimitAlgorithm.of(options), permits);
    queue = new AdmissionQueue(host, permits, options);
    for (Criticality criticality : Criticality.values()) {
      refused.put(criticality, new LongAdder());
    }
  }

  // ---- calls

  /**
   * Runs a call with {@link Criticality#CRITICAL}, waiting up to one second for a permit.
   *
   * @throws CallRefusedException if the call is rejected without running
   * @throws InterruptedException if the thread is interrupted while waiting for a permit
   * @throws X if the call throws it
   */
  public <T extends @Nullable Object, X extends Exception> T call(Call<T, X> call)
      throws X, InterruptedException {
    return call(Criticality.CRITICAL, Duration.ofSeconds(1), call);
  }

  /**
   * Runs a call, waiting for a permit if necessary. Exceptions are classified by {@link #ending}.
   *
   * @param timeout the maximum time to wait for a permit, from zero to one day; typically the
   *     caller's remaining deadline
   * @throws CallRefusedException if the call is rejected without running
   * @throws InterruptedException if the thread is interrupted while waiting for a permit
   * @throws X if the call throws it
   */
  public <T extends @Nullable Object, X extends Exception> T call(
      Criticality criticality, Duration timeout, Call<T, X> call) throws X, InterruptedException {
    long permit = acquire(criticality, timeout);
    if (permit == 0) {
      throw refusal(criticality);
    }
    Ending ending = Ending.IGNORED;
    try {
      T result = call.run();
      ending = Ending.ANSWERED;
      return result;
    } catch (Exception failure) {
      ending = ending(failure);
      throw failure;
    } finally {
      release(permit, ending);
    }
  }

  /**
   * Runs an asynchronous call under the limit. The call starts in the calling thread if a permit is
   * available, and otherwise in a separate thread.
   *
   * @return a stage that completes with the call's result. It fails with {@link
   *     CallRefusedException} if the call is rejected, or with any exception that the supplier
   *     throws.
   */
  public <T extends @Nullable Object> CompletionStage<T> callAsync(
      Criticality criticality, Duration timeout, Supplier<? extends CompletionStage<T>> call) {
    check(timeout);
    long permit = tryAcquire();
    if (permit != 0) {
      return begin(permit, call);
    }
    CompletableFuture<T> answer = new CompletableFuture<>();
    long deadline = deadline(timeout);
    host.start(
        "waits for a permit",
        () -> {
          try {
            long late = acquireUntil(criticality, deadline);
            if (late == 0) {
              answer.completeExceptionally(refusal(criticality));
            } else {
              begin(late, call).whenComplete((result, failure) -> pass(result, failure, answer));
            }
          } catch (InterruptedException | RuntimeException | Error failure) {
            answer.completeExceptionally(failure);
          }
        });
    return answer;
  }

  private static <T extends @Nullable Object> void pass(
      T result, @Nullable Throwable failure, CompletableFuture<T> answer) {
    if (failure == null) {
      answer.complete(result);
    } else {
      answer.completeExceptionally(failure);
    }
  }

  private <T extends @Nullable Object> CompletionStage<T> begin(
      long permit, Supplier<? extends CompletionStage<T>> call) {
    CompletionStage<T> answer;
    try {
      answer =
          Objects.requireNonNull(call.get(), "the call returned null instead of a CompletionStage");
    } catch (RuntimeException | Error failure) {
      release(permit, ending(failure));
      return CompletableFuture.failedFuture(failure);
    }
    return answer.whenComplete(
        (result, failure) -> release(permit, failure == null ? Ending.ANSWERED : ending(failure)));
  }

  private CallRefusedException refusal(Criticality criticality) {
    return new CallRefusedException(
        "%s call rejected: %d of %d permits in use, %d waiting"
            .formatted(criticality, inUse(), limit(), waiting()));
  }

  /**
   * Classifies an exception for the limit algorithm. Rejections, exceeded deadlines, and exceptions
   * whose class name indicates a timeout are classified as {@link Ending#OVERLOADED}.
   */
  public static Ending ending(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof CallRefusedException
          || cause instanceof UnavailableException
          || cause instanceof DeadlineExceededException
          || cause.getClass().getSimpleName().endsWith("TimeoutException")) {
        return Ending.OVERLOADED;
      }
    }
    return Ending.IGNORED;
  }

  // ---- permits

  /**
   * Acquires a permit if one is available and no other call is waiting.
   *
   * @return the permit, which must be passed to {@link #release} exactly once; or 0 if none is
   *     available, which is not counted as a rejection
   */
  public long tryAcquire() {
    return queue.waiting() == 0 && permits.take() ? permit() : 0;
  }

  /**
   * Acquires a permit, waiting if none is available.
   *
   * @param timeout the maximum time to wait; must not be negative
   * @return the permit, which must be passed to {@link #release} exactly once; or 0 if the call is
   *     rejected
   * @throws InterruptedException if the thread is interrupted while waiting; no permit is acquired
   */
  public long acquire(Criticality criticality, Duration timeout) throws InterruptedException {
    check(timeout);
    long permit = tryAcquire();
    return permit != 0 ? permit : acquireUntil(criticality, deadline(timeout));
  }

  /**
   * Acquires a permit, waiting no later than the given deadline.
   *
   * @param deadline a time on the {@link Host#nanoTime} clock of this limiter's host, less than
   *     2<sup>62</sup> ns ahead
   * @see #acquire
   */
  public long acquireUntil(Criticality criticality, long deadline) throws InterruptedException {
    long permit = tryAcquire();
    if (permit != 0) {
      return permit;
    }
    if (queue.await(criticality, deadline, measurement.latencyNanos())) {
      return permit();
    }
    refusals(criticality).increment();
    return 0;
  }

  /**
   * Releases a permit.
   *
   * @param permit the acquired permit; releasing it twice permanently raises the limit
   * @param ending the result of the call, to which the limit adapts
   * @throws IllegalArgumentException if the permit is 0
   */
  public void release(long permit, Ending ending) {
    if (permit == 0) {
      throw new IllegalArgumentException(
          "cannot release permit 0, which indicates a rejected call");
    }
    if (permit != UNTIMED && ending != Ending.IGNORED) {
      long now = host.nanoTime();
      measurement.add(now - elapsed(permit, now), now, ending == Ending.OVERLOADED);
    }
    permits.giveBack();
    if (queue.waiting() > 0) {
      queue.admit();
    }
  }

  /** Returns an {@link Admission} view of this limiter, for use with {@code Calls}. */
  public Admission admission(Criticality criticality) {
    return new Admission() {
      @Override
      public long enter(long deadline) throws InterruptedException {
        long permit = acquireUntil(criticality, deadline);
        if (permit == 0) {
          throw refusal(criticality);
        }
        return permit;
      }

      @Override
      public void leave(long ticket, Ending ending) {
        release(ticket, ending);
      }
    };
  }

  private long permit() {
    return permits.isTurn(measurement.oneIn()) ? host.nanoTime() << 1 | 1 : UNTIMED;
  }

  /** The highest bit of the start is lost, but differences do not need it. */
  private static long elapsed(long permit, long now) {
    return ((now << 1 | 1) - permit) >> 1;
  }

  private static void check(Duration timeout) {
    if (timeout.isNegative()) {
      throw new IllegalArgumentException("timeout must not be negative, but was " + timeout);
    }
  }

  private long deadline(Duration timeout) {
    Duration most = UnitOfWork.current().limitWait(timeout);
    return host.nanoTime() + Math.min(LONGEST_WAIT_NANOS, NANOSECONDS.convert(most));
  }

  // ---- for metrics

  /** Returns the current concurrency limit. */
  public int limit() {
    return permits.limit();
  }

  /** Returns the approximate number of calls in flight. */
  public int inUse() {
    return permits.inUse();
  }

  /** Returns the number of calls waiting for a permit. */
  public int waiting() {
    return queue.waiting();
  }

  /** Returns the mean latency of recent calls, or zero if none has been measured. */
  public Duration latency() {
    return Duration.ofNanos(measurement.latencyNanos());
  }

  /** Returns the total number of rejected calls with the given criticality. */
  public long refused(Criticality criticality) {
    return refusals(criticality).sum();
  }

  private LongAdder refusals(Criticality criticality) {
    return Objects.requireNonNull(refused.get(criticality));
  }
}
