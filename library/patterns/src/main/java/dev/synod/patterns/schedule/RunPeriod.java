package dev.synod.patterns.schedule;

import java.time.Instant;
import java.util.Optional;

/**
 * The time that one run of a recurring task has to cover. It is the same for all attempts. Each
 * period starts where that of the previously enqueued run ends, so the periods of a schedule have
 * no gap and no overlap, whichever occurrences are skipped. A dead letter or a canceled task keeps
 * its period, and no later run covers that time.
 *
 * @param start inclusive; empty if it is unknown, because a release without periods has enqueued
 *     the run, or has stored the schedule of which this is the first run
 * @param end exclusive; the scheduled time, or the start if a manual run has already covered the
 *     scheduled time
 * @see RecurringTasks#periodOf
 */
public record RunPeriod(Optional<Instant> start, Instant end) {

  /** The name of the start in the context of a stored payload, which earlier releases ignore. */
  static final String START = "synod.period.start";

  static RunPeriod of(Optional<Instant> start, Occurrence occurrence) {
    Instant due = occurrence.scheduledAt();
    return new RunPeriod(start, start.filter(due::isBefore).orElse(due));
  }
}
