package dev.synod.bench.tasks;

import java.time.Duration;

/** The factor by which a run is longer or shorter than the default. */
record Scale(double factor) {
  int count(int full) {
    return Math.max(1, (int) Math.round(full * factor));
  }

  Duration seconds(int full) {
    return Duration.ofMillis(count(1_000 * full));
  }
}
