package dev.synod.bench.services;

import java.util.concurrent.locks.LockSupport;

/** The seconds since a start. */
record Stopwatch(long startNanos) {

  static Stopwatch start() {
    return new Stopwatch(System.nanoTime());
  }

  /** Leaves the clients two seconds to plan their requests. */
  static Stopwatch startSoon() {
    return new Stopwatch(System.nanoTime() + 2_000_000_000);
  }

  double seconds() {
    return (System.nanoTime() - startNanos) / 1e9;
  }

  /** Waits until the watch shows so many seconds. Returns false after an interrupt. */
  boolean await(double seconds) {
    while (seconds() < seconds && !Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos((long) (1e9 * (seconds - seconds())));
    }
    return !Thread.currentThread().isInterrupted();
  }
}
