package dev.synod.inspection.server;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/** What a server knows about the time that its disk takes to make the log durable. */
public sealed interface SyncTimer {

  /**
   * The fsyncs since the timer began.
   *
   * @param millis the time of all together
   * @param atMost how many took at most so many milliseconds; empty if the server does not tell
   */
  record Reading(long count, double millis, SortedMap<Double, Long> atMost) implements SyncTimer {

    public Reading {
      atMost = Collections.unmodifiableSortedMap(new TreeMap<>(atMost));
    }

    public Reading(long count, double millis) {
      this(count, millis, new TreeMap<>());
    }

    /** The fsyncs since an earlier reading. */
    public Reading since(Reading before) {
      SortedMap<Double, Long> more = new TreeMap<>();
      atMost.forEach((bound, all) -> more.put(bound, all - before.atMost.getOrDefault(bound, 0L)));
      return new Reading(count - before.count, millis - before.millis, more);
    }

    /**
     * The time that a share of the fsyncs took at most, interpolated within its bucket. Beyond the
     * last bucket, it is that bucket's bound.
     */
    public double quantile(double share) {
      double rank = share * count;
      double lower = 0;
      long below = 0;
      for (var bucket : atMost.entrySet()) {
        long upTo = bucket.getValue();
        if (upTo >= rank && upTo > below) {
          return lower + (bucket.getKey() - lower) * (rank - below) / (upTo - below);
        }
        lower = bucket.getKey();
        below = upTo;
      }
      return lower;
    }
  }

  /** The server does not time them, for a reason of one line. */
  record Off(String reason) implements SyncTimer {}
}
