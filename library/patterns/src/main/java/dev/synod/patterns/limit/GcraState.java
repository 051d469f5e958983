package dev.synod.patterns.limit;

import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.Entry;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The state of the generic cell rate algorithm (ITU-T I.371): its "theoretical arrival time", by
 * the clock of a store.
 *
 * @param clock the revision of the entry that the time is counted from
 * @param usedUntilNanos since that entry was written
 * @param isAnew whether the stored state is of another clock and has to be replaced
 */
record GcraState(long clock, long usedUntilNanos, boolean isAnew) {

  private static final int BYTES = 24;

  /**
   * Reads the state from an entry, at an instant of a clock.
   *
   * <p>Without an entry the whole burst is free. If the clock is new or has gone back, the permits
   * taken are unknown, and no burst is free. The clock has gone back if more was taken than both
   * the burst of this process and that of the writer of the entry allow.
   *
   * @param spreadNanos how far another process may be ahead. Taking that for a clock that has gone
   *     back would free its permits again, each time
   */
  static GcraState of(Optional<Entry> entry, StoreClock.Reading now, long spreadNanos, Rate rate) {
    long clock = now.clock();
    long most = now.most(); // what is taken now counts as taken then, so that nobody takes it again
    if (entry.isEmpty()) {
      return new GcraState(clock, most, false);
    }
    long saved = rate.savedNanos();
    ByteBuffer bytes = ByteBuffer.wrap(entry.get().value().toArray());
    if (bytes.remaining() != BYTES || bytes.getLong() != clock) {
      return new GcraState(clock, most + saved, true);
    }
    long usedUntil = bytes.getLong();
    if (usedUntil > most + spreadNanos + Math.max(saved, bytes.getLong())) {
      return new GcraState(clock, most + saved, true);
    }
    return new GcraState(clock, Math.max(usedUntil, most), false);
  }

  /** How many permits there are now. */
  long free(StoreClock.Reading now, Rate rate) {
    return (now.least() + rate.savedNanos() - usedUntilNanos) / rate.permitNanos();
  }

  /** How long it takes until there is another. */
  long pauseNanos(StoreClock.Reading now, Rate rate) {
    return usedUntilNanos + rate.permitNanos() - now.least() - rate.savedNanos();
  }

  GcraState take(long permits, Rate rate) {
    return new GcraState(clock, usedUntilNanos + permits * rate.permitNanos(), false);
  }

  /** As a process with this rate writes it. */
  Bytes toBytes(Rate rate) {
    ByteBuffer bytes = ByteBuffer.allocate(BYTES);
    return Bytes.of(
        bytes.putLong(clock).putLong(usedUntilNanos).putLong(rate.savedNanos()).array());
  }
}
