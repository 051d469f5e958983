package dev.synod.patterns.idempotency;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The requests of this process that are inside transactions, by their keys. While one is running,
 * the next waits in the database with its connection. More of them would use up the pool.
 */
final class JoinedRequests {

  private static final int MOST = 2;

  private final ReentrantLock lock = new ReentrantLock();
  private final Map<String, Integer> inside = new TreeMap<>();

  /** Counts a request; returns false if its key has reached the limit. */
  boolean enter(String key) {
    lock.lock();
    try {
      int already = inside.getOrDefault(key, 0);
      if (already < MOST) {
        inside.put(key, already + 1);
      }
      return already < MOST;
    } finally {
      lock.unlock();
    }
  }

  void leave(String key) {
    lock.lock();
    try {
      inside.computeIfPresent(key, (same, requests) -> requests == 1 ? null : requests - 1);
    } finally {
      lock.unlock();
    }
  }
}
