package dev.synod.patterns.call;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.call.CallEvent.Kind;
import dev.synod.patterns.idempotency.IdempotencyKey;
import dev.synod.patterns.work.UnitOfWork;
import org.jspecify.annotations.Nullable;

/**
 * Calls a service with deadlines, retries, a retry budget and a circuit breaker. Create one
 * instance per service in each process, so that all calls share the retry budget. This class is
 * thread-safe.
 *
 * <p>Choose the method according to whether the request is safe to retry: {@link #idempotent} and
 * {@link #keyed} retry, and {@link #once} does not. If every attempt fails, the last exception is
 * thrown.
 *
 * <p>By default, attempts run in the calling thread and share its transaction, trace context and
 * locks. The thread is interrupted when the attempt times out. <b>If the attempt ignores the
 * interrupt, the call overruns its deadline</b> and returns the attempt's result when the attempt
 * completes. The first overrun is logged. Use {@link CallsBuilder#inOwnThreads} to enforce the
 * deadline in this case.
 */
public final class Calls {

  private final Policy policy;
  private final KeyPolicy keys;
  private final int maxAttempts;
  private final @Nullable Hedge hedge;
  private final boolean inOwnThreads;
  private final ClientRetryWarning clientRetries;
  private final long firstTimeoutNanos;
  private final boolean plain;

  Calls(
      Policy policy,
      KeyPolicy keys,
      int maxAttempts,
      @Nullable Hedge hedge,
      boolean inOwnThreads,
      ClientRetryWarning clientRetries) {
    this.policy = policy;
    this.keys = keys;
    this.maxAttempts = maxAttempts;
    this.hedge = hedge;
    this.inOwnThreads = inOwnThreads;
    this.clientRetries = clientRetries;
    firstTimeoutNanos = Math.min(policy.timeoutNanos(), policy.deadlineNanos());
    plain = policy.isPlain();
  }

  /**
   * Returns a builder with the default settings.
   *
   * @param service the service name to use in events
   */
  public static CallsBuilder to(String service) {
    return new CallsBuilder(service);
  }

  /**
   * Makes an idempotent call, such as a read, with retries. Only idempotent calls are hedged.
   *
   * @throws DeadlineExceededException if the deadline is exceeded
   * @throws CallRefusedException if the call is rejected without being sent
   */
  public <T extends @Nullable Object, X extends Exception> T idempotent(Attempt<T, X> attempt)
      throws X {
    return call(hedged(attempt), maxAttempts, true);
  }

  /**
   * Makes an idempotent call with retries, and returns a fallback value if the service is
   * unavailable. Non-transient failures, such as an invalid request or a bug, are thrown.
   */
  public <T extends @Nullable Object, X extends Exception> T idempotent(
      Attempt<T, X> attempt, Fallback<T> fallback) throws X {
    try {
      return idempotent(attempt);
    } catch (Exception failure) {
      boolean away =
          failure instanceof CallRefusedException
              || failure instanceof DeadlineExceededException
              || policy.passing().test(failure);
      if (!away) {
        throw failure;
      }
      policy.tell(Kind.FELL_BACK, 0, 0, failure);
      return fallback.instead(failure);
    }
  }

  /**
   * Makes a call with retries, sending the same idempotency key with every attempt. Use this method
   * for non-idempotent operations on a service that supports idempotency keys.
   *
   * <p>Once a request with the key may have arrived, in this call or in an earlier attempt of the
   * task or saga step, an error such as status 409 does not show that the operation has failed.
   * Pass each response to {@link HttpCalls#requireAvailable}, which recognizes these errors.
   *
   * @param key a key that is unique to this request: either the client's key or a random one
   * @throws DeadlineExceededException if the deadline is exceeded; the call may have taken effect
   * @throws CallRefusedException if the call is rejected, and no request with the key can have
   *     arrived; if one can, an {@link java.io.UncheckedIOException} is thrown instead
   * @throws IllegalArgumentException if the {@linkplain CallsBuilder#keyLifetime key may have
   *     expired}
   */
  public <T extends @Nullable Object, X extends Exception> T keyed(
      IdempotencyKey key, KeyedAttempt<T, X> attempt) throws X {
    return withKey(key.value(), "", true, () -> attempt.run(key));
  }

  /**
   * Like {@link #keyed}, for a request that already carries its key, which can have any syntax.
   *
   * @param target the method and path of the request, or an empty string if they are unknown
   * @param retries false if an enclosing call makes the retries
   */
  @Internal
  public <T extends @Nullable Object, X extends Exception> T withKey(
      String key, String target, boolean retries, Attempt<T, X> attempt) throws X {
    KeyedCall keyed = new KeyedCall(policy.ofProcess(), keys, key, target);
    Attempt<T, X> transmission = () -> keyed.transmit(attempt);
    return keyed.run(() -> call(apart(transmission), retries ? maxAttempts : 1, false));
  }

  /**
   * Makes a non-idempotent call without retries. <b>The underlying client must not retry
   * either.</b> Apache HttpClient 5 and OkHttp, for example, retry by default. If such a client is
   * on the class path, the first call logs a warning; see {@link
   * CallsBuilder#clientRetriesDisabled}.
   *
   * @throws DeadlineExceededException if the deadline is exceeded; the call may have taken effect
   * @throws CallRefusedException if the call is rejected without being sent
   */
  public <T extends @Nullable Object, X extends Exception> T once(Attempt<T, X> attempt) throws X {
    clientRetries.check(policy.service(), policy.deadlines().host());
    return call(apart(attempt), 1, false);
  }

  /**
   * Returns an asynchronous view for clients that return a {@link
   * java.util.concurrent.CompletionStage}.
   */
  public AsyncCalls async() {
    return new AsyncCalls(this, policy);
  }

  RecentCalls recentCalls() {
    return policy.recentCalls();
  }

  /** Adds hedging to an attempt, if the settings enable it. */
  private <T extends @Nullable Object, X extends Exception> Attempt<T, X> hedged(
      Attempt<T, X> attempt) {
    return hedge == null ? apart(attempt) : () -> hedge.run(policy.ofProcess(), attempt);
  }

  /** Moves an attempt to its own thread, if the settings enable it. */
  private <T extends @Nullable Object, X extends Exception> Attempt<T, X> apart(
      Attempt<T, X> attempt) {
    return inOwnThreads ? () -> Race.alone(policy.ofProcess(), attempt) : attempt;
  }

  private <T extends @Nullable Object, X extends Exception> T call(
      Attempt<T, X> attempt, int mostAttempts, boolean idempotent) throws X {
    Policy own = policy.ofProcess();
    Deadlines deadlines = own.deadlines();
    Caller caller = deadlines.caller();
    AttemptFrame frame = caller.enter();
    if (!plain || UnitOfWork.tracksLoops() || own.recentCalls().isThrottling()) {
      return inLoop(caller, frame, mostAttempts, attempt, idempotent);
    }
    UnitOfWork.NONE.recordSent(idempotent);
    frame.count(own.recentCalls());
    frame.begin(deadlines.reading(), firstTimeoutNanos);
    T answer;
    try {
      answer = attempt.run();
    } catch (Throwable failure) { // an error has to leave the frame, too
      return afterFirst(caller, frame, mostAttempts, attempt, failure);
    }
    own.end(caller, frame);
    caller.leave();
    return answer;
  }

  /** Makes a call that needs more than a timeout; separate, so that a plain call stays small. */
  private <T extends @Nullable Object, X extends Exception> T inLoop(
      Caller caller,
      AttemptFrame frame,
      int mostAttempts,
      Attempt<T, X> attempt,
      boolean idempotent)
      throws X {
    try {
      return new RetryLoop(policy.ofProcess(), caller, frame, mostAttempts, UnitOfWork.current())
          .run(attempt, idempotent);
    } finally {
      caller.leave();
    }
  }

  /** A separate method, so that the JVM can inline the first attempt. */
  private <T extends @Nullable Object, X extends Exception> T afterFirst(
      Caller caller, AttemptFrame frame, int mostAttempts, Attempt<T, X> attempt, Throwable failure)
      throws X {
    try {
      if (failure instanceof Error error) {
        policy.ofProcess().end(caller, frame);
        throw error;
      }
      @SuppressWarnings("unchecked") // attempts throw only X or unchecked exceptions
      X exception = (X) failure;
      RetryLoop loop =
          new RetryLoop(policy.ofProcess(), caller, frame, mostAttempts, UnitOfWork.NONE);
      if (loop.shouldRetryAfterFirst(exception)) {
        return loop.repeat(attempt);
      }
      throw exception;
    } finally {
      caller.leave();
    }
  }
}
