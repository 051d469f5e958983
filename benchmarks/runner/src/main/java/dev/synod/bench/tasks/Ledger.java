package dev.synod.bench.tasks;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;

/** Numbers the tasks of a contender, and records which of them have run. It is their handler. */
final class Ledger {
  private static final long STALL_NANOS = Duration.ofSeconds(60).toNanos();

  private final AtomicInteger issued = new AtomicInteger();
  private final AtomicInteger distinct = new AtomicInteger();
  private final AtomicInteger repeated = new AtomicInteger();

  /** When each task first started, or 0. */
  private final AtomicLongArray starts;

  Ledger(int capacity) {
    starts = new AtomicLongArray(capacity);
  }

  /** Returns the first of the given number of new task numbers. */
  int issue(int count) {
    int first = issued.getAndAdd(count);
    if (first + count > starts.length()) {
      throw new IllegalStateException("more than " + starts.length() + " tasks");
    }
    return first;
  }

  int issued() {
    return issued.get();
  }

  void ran(int number) {
    boolean first = starts.compareAndSet(number, 0, System.nanoTime() | 1);
    (first ? distinct : repeated).incrementAndGet();
  }

  long startOf(int number) {
    return starts.get(number);
  }

  int repeated() {
    return repeated.get();
  }

  /** Waits until every issued task has run, and fails if one does not. */
  void awaitAll() {
    int seen = -1;
    long progressAt = 0;
    while (distinct.get() < issued.get()) {
      if (distinct.get() > seen) {
        seen = distinct.get();
        progressAt = System.nanoTime();
      } else if (System.nanoTime() - progressAt > STALL_NANOS) {
        throw new IllegalStateException("only %d of %d tasks ran".formatted(seen, issued.get()));
      }
      Pause.millis(2);
    }
  }
}
