package dev.synod.bench.tasks;

import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Threads that each commit one transaction after another, for the given time. */
record Producers(int threads, Duration duration) {
  /** One transaction. */
  interface Transaction {
    void commit() throws Exception;
  }

  void run(Transaction transaction) throws Exception {
    long end = System.nanoTime() + duration.toNanos();
    Callable<Boolean> producer =
        () -> {
          do {
            transaction.commit();
          } while (System.nanoTime() - end < 0);
          return true;
        };
    try (ExecutorService pool = Executors.newFixedThreadPool(threads)) {
      for (Future<Boolean> done : pool.invokeAll(Collections.nCopies(threads, producer))) {
        done.get();
      }
    }
  }
}
