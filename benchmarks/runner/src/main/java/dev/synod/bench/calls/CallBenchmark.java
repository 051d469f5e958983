package dev.synod.bench.calls;

import dev.failsafe.Failsafe;
import dev.failsafe.FailsafeExecutor;
import dev.failsafe.RetryPolicy;
import dev.failsafe.Timeout;
import dev.synod.patterns.call.Calls;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.core.IntervalFunction;
import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import io.github.resilience4j.retry.internal.RetryImpl;
import java.io.IOException;
import java.time.Duration;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * A call to a service that answers at once, and one whose first attempt fails. Nobody waits between
 * attempts: Synod is told not to, Failsafe does not unless told to, and Resilience4j is given a
 * sleep that does nothing.
 */
@State(Scope.Thread)
public class CallBenchmark {

  private static final int ATTEMPTS = 3;

  /** One instance, so that its creation is not measured. */
  private final IOException away = new Away();

  private final Object answer = new Object();
  private final Calls synod =
      Calls.to("service").waitDuration(Duration.ZERO).retryBudget(1).build();
  private final Retry retry =
      Retry.of(
          "service",
          RetryConfig.custom()
              .maxAttempts(ATTEMPTS)
              .intervalFunction(IntervalFunction.of(1))
              .build());
  private final CircuitBreaker breaker = CircuitBreaker.ofDefaults("service");
  private final FailsafeExecutor<Object> failsafe = Failsafe.with(retryOfFailsafe());
  private final FailsafeExecutor<Object> failsafeTimeout =
      Failsafe.with(retryOfFailsafe(), Timeout.builder(Duration.ofSeconds(1)).build());
  private boolean failed;

  private static final class Away extends IOException {
    private static final long serialVersionUID = 1;

    @Override
    public Throwable fillInStackTrace() {
      return this;
    }
  }

  private static RetryPolicy<Object> retryOfFailsafe() {
    return RetryPolicy.builder().withMaxAttempts(ATTEMPTS).build();
  }

  /** Takes the sleep out of Resilience4j. */
  @Setup
  public void dropSleep() {
    RetryImpl.setSleepFunction(millis -> {});
  }

  private Object answer() {
    return answer;
  }

  /** Fails each second time. */
  private Object answerAfterFailure() throws IOException {
    failed = !failed;
    if (failed) {
      throw away;
    }
    return answer;
  }

  /** No policy. */
  @Benchmark
  public Object plainOk() {
    return answer();
  }

  /** Deadline, retry, budget and circuit breaker. */
  @Benchmark
  public Object synodOk() {
    return synod.idempotent(this::answer);
  }

  /** The same. */
  @Benchmark
  public Object synodFailure() throws IOException {
    return synod.idempotent(this::answerAfterFailure);
  }

  /** Retry. */
  @Benchmark
  public Object resilience4jOk() throws Exception {
    return retry.executeCallable(this::answer);
  }

  /** Retry. */
  @Benchmark
  public Object resilience4jFailure() throws Exception {
    return retry.executeCallable(this::answerAfterFailure);
  }

  /** Retry and circuit breaker. */
  @Benchmark
  public Object resilience4jBreakerOk() throws Exception {
    return retry.executeCallable(() -> breaker.executeCallable(this::answer));
  }

  /** Retry. */
  @Benchmark
  public Object failsafeOk() {
    return failsafe.get(this::answer);
  }

  /** Retry. */
  @Benchmark
  public Object failsafeFailure() {
    return failsafe.get(this::answerAfterFailure);
  }

  /** Retry and timeout. */
  @Benchmark
  public Object failsafeTimeoutOk() {
    return failsafeTimeout.get(this::answer);
  }
}
