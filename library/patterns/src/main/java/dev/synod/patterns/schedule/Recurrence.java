package dev.synod.patterns.schedule;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** An ascending series of instants. */
interface Recurrence {
  /** Returns the first instant that is later than the given one, if there is any. */
  Optional<Instant> next(Instant after);

  /** The instants at whole periods from an anchor. Both are whole milliseconds. */
  record Interval(Duration period, Instant anchor) implements Recurrence {
    @Override
    public Optional<Instant> next(Instant after) {
      long millis = period.toMillis();
      long periods = Math.floorDiv(after.toEpochMilli() - anchor.toEpochMilli(), millis);
      return Optional.of(anchor.plusMillis((periods + 1) * millis));
    }
  }
}
