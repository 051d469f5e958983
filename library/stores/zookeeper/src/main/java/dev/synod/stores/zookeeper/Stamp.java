package dev.synod.stores.zookeeper;

import org.apache.zookeeper.data.Stat;

/**
 * The position and time that the leader assigns to a write.
 *
 * @param zxid the position in the order of all writes, positive
 * @param millis the leader's clock, rounded down
 */
record Stamp(long zxid, long millis) {

  private static final long MICROS_OF_MILLI = 1_000;

  static Stamp of(Stat stat) {
    return new Stamp(stat.getMzxid(), stat.getMtime());
  }

  /** A lower bound for the time of the write, to check whether a lease has ended. */
  long earliestMicros() {
    return millis * MICROS_OF_MILLI;
  }

  /** An upper bound for the time of the write, to start a lease. */
  long latestMicros() {
    return (millis + 1) * MICROS_OF_MILLI;
  }
}
