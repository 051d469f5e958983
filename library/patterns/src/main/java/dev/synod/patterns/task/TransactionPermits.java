package dev.synod.patterns.task;

import dev.synod.patterns.work.Mutex;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Limits the transactional handlers of all queues of a process. A queue takes its permits before it
 * claims tasks, so a task that waits for its turn stays in the store, without a lease or an
 * attempt.
 *
 * <p>A free permit goes to the waiting queue that holds the fewest, and equal queues take turns. No
 * queue holds all of several permits, because its handlers may run for hours.
 */
final class TransactionPermits {
  private final Mutex mutex = new Mutex();

  /** The queue that was served last is at the end. */
  private final List<Share> shares = new ArrayList<>();

  /**
   * Adds a queue.
   *
   * @param limit the number of permits of the process
   * @param onGrant tells the queue that a permit for which it waited is free
   */
  Share join(int limit, Runnable onGrant) {
    Share share = new Share(limit, onGrant);
    mutex.locked(() -> shares.add(share));
    return share;
  }

  /** The permits of one queue. After a change, call {@link #announce} outside all locks. */
  final class Share {
    private final int limit;
    private final Runnable onGrant;
    private int held;
    private int wanted;
    private boolean hasNews;

    private Share(int limit, Runnable onGrant) {
      this.limit = limit;
      this.onGrant = onGrant;
    }

    int held() {
      return mutex.locked(() -> held);
    }

    /** Sets the number of permits to hold, including those in use, and returns the number held. */
    int want(int permits) {
      return mutex.locked(() -> {
        wanted = permits;
        held = Math.min(held, permits);
        distribute();
        hasNews = false;
        return held;
      });
    }

    /** Returns the permit of an attempt. The queue gets it back unless it is another's turn. */
    void release() {
      mutex.locked(() -> {
        held--;
        distribute();
        hasNews = false; // The end of an attempt wakes its own queue.
        return true;
      });
    }

    void leave() {
      mutex.locked(() -> shares.remove(this));
      want(0);
      announce();
    }

    void announce() {
      List<Share> granted =
          mutex.locked(() -> {
            List<Share> found = shares.stream().filter(share -> share.hasNews).toList();
            found.forEach(share -> share.hasNews = false);
            return found;
          });
      granted.forEach(share -> share.onGrant.run());
    }

    private void distribute() {
      int most = shares.size() > 1 ? Math.max(1, limit - 1) : limit;
      for (int used = shares.stream().mapToInt(share -> share.held).sum(); used < limit; used++) {
        Share next =
            shares.stream()
                .filter(share -> share.held < Math.min(share.wanted, most))
                .min(Comparator.comparingInt(share -> share.held))
                .orElse(null);
        if (next == null) {
          return;
        }
        next.held++;
        next.hasNews = true;
        shares.remove(next);
        shares.add(next);
      }
    }
  }
}
