package dev.synod.protocols.zab;

/**
 * Transaction ids. A zxid has the epoch in the upper half of a long and a counter in the lower
 * half; the transactions of an epoch count from 1, or from {@link ZabConfig#firstCounter}. Zxids
 * compare as numbers (DSN 2011, section 3).
 */
final class Zxid {

  /** The zxid of an empty history, smaller than that of any transaction. */
  static final long NONE = 0;

  /** Stands for a missing transaction. */
  static final long UNKNOWN = -1;

  /** The greatest counter. One more would change the epoch. */
  static final long LAST_COUNTER = 0xffff_ffffL;

  private Zxid() {}

  static long of(long epoch, long counter) {
    return epoch << Integer.SIZE | counter;
  }

  static long epoch(long zxid) {
    return zxid >>> Integer.SIZE;
  }

  static long counter(long zxid) {
    return zxid & LAST_COUNTER;
  }

  /** The zxid that follows in an epoch. A leader must not use one after {@link #endsEpoch}. */
  static long next(long epoch, long last, long firstCounter) {
    return epoch(last) == epoch ? last + 1 : of(epoch, firstCounter);
  }

  /** Whether the epoch has no zxid after this one. */
  static boolean endsEpoch(long epoch, long zxid) {
    return zxid == of(epoch, LAST_COUNTER);
  }

  static String text(long zxid) {
    return epoch(zxid) + "." + counter(zxid);
  }
}
