package dev.synod.stores.h2;

import dev.synod.patterns.host.SimulationHook;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Group commit: forces commits to the device, once for all waiting threads.
 *
 * <p>A thread that read another thread's unforced commit also waits, since a power failure could
 * undo that commit.
 */
final class GroupSync {

  /** An action of the database. */
  interface Step {
    void run() throws SQLException;
  }

  private final ReentrantLock lock = new ReentrantLock();
  private final AtomicLong tickets = new AtomicLong();
  private final AtomicInteger committing = new AtomicInteger();

  /** The number of unforced commits, and how many of them have been forced since. */
  private final AtomicLong left = new AtomicLong();

  private volatile long leftAndForced;
  private long lastForced;

  private final Runnable beforeForce;

  /**
   * Starts without commits.
   *
   * @param beforeForce lets other threads commit, so that one force covers them too
   */
  GroupSync(Runnable beforeForce) {
    this.beforeForce = beforeForce;
  }

  /**
   * Commits, and returns when the commit is forced.
   *
   * @param force forces all commits before it. Each caller uses its own connection, since waiting
   *     for another one could cause a deadlock.
   */
  void commit(Step commit, Step force) throws SQLException {
    boolean done = false;
    committing.incrementAndGet();
    try {
      commit.run();
      forced(force);
      done = true;
    } finally {
      if (!done) {
        // The commit may have succeeded, so the next reader has to force it.
        left.incrementAndGet();
      }
      committing.decrementAndGet();
    }
  }

  /** Commits without forcing. The next reader that needs durability forces it. */
  void commit(Step commit) throws SQLException {
    committing.incrementAndGet(); // A reader that sees the commit before this returns forces it.
    try {
      commit.run();
    } finally {
      left.incrementAndGet();
      committing.decrementAndGet();
    }
  }

  /** Returns when all visible commits are forced. */
  void awaitForced(Step force) throws SQLException {
    if (committing.get() > 0 || left.get() > leftAndForced) {
      forced(force);
    }
  }

  /** The thread with the lock forces the commits of all threads with earlier tickets. */
  private void forced(Step force) throws SQLException {
    if (SimulationHook.current() != null) {
      // A simulation switches threads at each statement, so none may hold a JDK lock across one.
      long leftBefore = left.get();
      force.run();
      leftAndForced = leftBefore;
      return;
    }
    long ticket = tickets.incrementAndGet();
    beforeForce.run();
    lock.lock();
    try {
      if (lastForced < ticket) {
        long covered = tickets.get();
        long leftBefore = left.get();
        force.run();
        lastForced = covered;
        leftAndForced = leftBefore;
      }
    } finally {
      lock.unlock();
    }
  }
}
