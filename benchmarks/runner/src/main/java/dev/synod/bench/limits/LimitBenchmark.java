package dev.synod.bench.limits;

import com.netflix.concurrency.limits.Limiter;
import com.netflix.concurrency.limits.limit.Gradient2Limit;
import com.netflix.concurrency.limits.limit.WindowedLimit;
import com.netflix.concurrency.limits.limiter.SimpleLimiter;
import dev.synod.patterns.call.Admission.Ending;
import dev.synod.patterns.limit.AdaptiveLimit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** A permit acquired and released, of one limit for all threads, by gradient in both libraries. */
@State(Scope.Benchmark)
public class LimitBenchmark {

  private final AdaptiveLimit synod = new AdaptiveLimit();
  private final Limiter<Void> netflix =
      SimpleLimiter.newBuilder()
          .limit(WindowedLimit.newBuilder().build(Gradient2Limit.newDefault()))
          .build();

  /** This library. */
  @Benchmark
  public long synod() {
    long permit = synod.tryAcquire();
    if (permit == 0) {
      throw refused();
    }
    synod.release(permit, Ending.ANSWERED);
    return permit;
  }

  /** Netflix concurrency-limits; its permit is not returned, so that it need not be allocated. */
  @Benchmark
  public void netflix() {
    Limiter.Listener permit = netflix.acquire(null).orElseThrow(LimitBenchmark::refused);
    permit.onSuccess();
  }

  /** Refusals cost less, and are not what is measured. */
  private static IllegalStateException refused() {
    return new IllegalStateException("a permit was rejected, although the limit is at least 20");
  }
}
