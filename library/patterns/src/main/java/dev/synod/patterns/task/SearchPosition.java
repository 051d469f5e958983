package dev.synod.patterns.task;

import java.time.Duration;

/**
 * Decides where a poll begins its search.
 *
 * <p>While a long transaction is open, an MVCC database cannot remove the index entries of finished
 * tasks, and a search from the start of the queue reads all of them. Continuing from the previous
 * position avoids that cost, but overlooks a task whose transaction commits after the search has
 * passed it. The search therefore returns to the start regularly, as often as it can without
 * spending more than a tenth of the time there.
 */
final class SearchPosition {
  private static final int COST_FACTOR = 10;
  private static final long MAX_INTERVAL_NANOS = Duration.ofSeconds(2).toNanos();

  private long position;
  private long rewindAt;

  /** Returns the position for a poll that is sent now. */
  long from(long now) {
    return now - rewindAt >= 0 ? 0 : position;
  }

  /** Records the response to a search that began at the given position. */
  void searched(long from, long reached, long sent, long received) {
    position = reached;
    if (from == 0) {
      rewindAt = received + Math.min(MAX_INTERVAL_NANOS, COST_FACTOR * (received - sent));
    }
  }

  /** Returns when the next search from the start is due. */
  long rewindAt() {
    return rewindAt;
  }
}
