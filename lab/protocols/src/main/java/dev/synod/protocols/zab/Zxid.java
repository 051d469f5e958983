package dev.synod.protocols.zab;

/**
 * Transaction ids. A zxid has the epoch in the upper half of a long and a counter in the lower
 * half; the transactions of an epoch count from 1. Zxids compare as numbers (DSN 2011, section 3).
 */
final class Zxid {

  /** The zxid of an empty history, smaller than that of any transaction. */
  static final long NONE = 0;

  /** Stands for a missing transaction. */
  static final long UNKNOWN = -1;

  private Zxid() {}

  static long of(long epoch, long counter) {
    return epoch << Integer.SIZE | counter;
  }

  static long epoch(long zxid) {
    return zxid >>> Integer.SIZE;
  }

  static long counter(long zxid) {
    return zxid & 0xffff_ffffL;
  }

  /** The zxid of the next transaction that the leader of an epoch broadcasts. */
  static long next(long epoch, long last) {
    return epoch(last) == epoch ? last + 1 : of(epoch, 1);
  }

  static String text(long zxid) {
    return epoch(zxid) + "." + counter(zxid);
  }
}
