package dev.synod.patterns.task;

import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * A lock that a dispatcher shares with handlers. The work under it must neither block nor call the
 * host, because a simulation can switch threads in any of the host's methods.
 */
final class Mutex {
  private final ReentrantLock lock = new ReentrantLock();

  <R> R locked(Supplier<R> work) {
    lock.lock();
    try {
      return work.get();
    } finally {
      lock.unlock();
    }
  }
}
