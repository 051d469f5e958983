package dev.synod.patterns.task;

import dev.synod.patterns.queue.Lane;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Where in its queue a view of {@link Tasks} adds a task.
 *
 * @param key the ordering key, or null
 * @param hasRunId whether the task gets a run ID in strict mode
 */
record Placement(@Nullable String key, Supplier<Duration> delay, Lane lane, boolean hasRunId) {
  static final Placement DEFAULT = new Placement(null, () -> Duration.ZERO, Lane.DEFAULT, true);

  Placement withKey(String other) {
    return new Placement(other, delay, lane, hasRunId);
  }

  Placement withDelay(Supplier<Duration> other) {
    return new Placement(key, other, lane, hasRunId);
  }

  Placement withLane(Lane other) {
    return new Placement(key, delay, other, hasRunId);
  }

  Placement withoutRunId() {
    return new Placement(key, delay, lane, false);
  }
}
