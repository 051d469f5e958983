package dev.synod.bench.simulation;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** A stress test without Synod: two pooled threads that start each round together. */
final class PlainThreads implements AutoCloseable {

  private static final Duration HANG = Duration.ofMillis(500);

  private final ExecutorService pool = Executors.newFixedThreadPool(2);
  private long hangNanos;

  /** Runs a request in both threads, and returns whether both finished. */
  boolean finish(Callable<?> request) throws InterruptedException, ExecutionException {
    CyclicBarrier start = new CyclicBarrier(2);
    Callable<Object> task =
        () -> {
          start.await();
          return request.call();
        };
    for (Future<Object> result :
        pool.invokeAll(List.of(task, task), HANG.toNanos(), TimeUnit.NANOSECONDS)) {
      if (result.isCancelled()) {
        hangNanos += HANG.toNanos();
        return false;
      }
      result.get();
    }
    return true;
  }

  /** A clock that omits the timeout for a hang, which is arbitrary and would favor Synod. */
  long nanoTime() {
    return System.nanoTime() - hangNanos;
  }

  @Override
  public void close() {
    pool.close();
  }
}
