package dev.synod.cli.hunt;

import java.time.Duration;
import java.time.Instant;

/** The time for a whole hunt, of which the end is kept for stopping. */
record Budget(Instant start, Duration total) {

  /** The time for the last trial to end, and then the same for the JVMs to drop their clones. */
  Duration reserve() {
    return Duration.ofMillis(Math.min(15_000, total.toMillis() / 20));
  }

  Instant lastTrial() {
    return stop().minus(reserve());
  }

  Instant stop() {
    return start.plus(total).minus(reserve());
  }
}
