package dev.synod.patterns.schedule;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * How far a schedule has come. Each occurrence up to {@code through} is enqueued, skipped or owed.
 *
 * @param next the first occurrence after {@code through}
 * @param owed the occurrences that are due and not yet enqueued, ascending
 * @param last the occurrence that was enqueued last
 * @param covered where the period of the next run starts; empty if it is unknown
 * @param skipped the number of occurrences that were skipped
 */
record Progress(
    Instant through,
    Optional<Instant> next,
    List<Instant> owed,
    Optional<Occurrence> last,
    Optional<Instant> covered,
    long skipped,
    Optional<Instant> lastSkipped) {

  static Progress from(Instant origin, Instant through, Optional<Instant> next) {
    return new Progress(
        through, next, List.of(), Optional.empty(), Optional.of(origin), 0, Optional.empty());
  }

  /** Returns the earliest occurrence that is neither enqueued nor skipped. */
  Optional<Instant> pending() {
    return owed.isEmpty() ? next : Optional.of(owed.getFirst());
  }

  /** Returns whether the schedule has ended, and its last occurrence has yet to be enqueued. */
  boolean owesOnlyTheLast() {
    return next.isEmpty() && owed.size() == 1;
  }

  boolean isDue(Instant now) {
    return pending().filter(time -> !time.isAfter(now)).isPresent();
  }

  /** Returns whether the clock has been set back by more than a minute since this was reached. */
  boolean isAheadOf(Instant now) {
    return through.isAfter(now.plus(Transition.TOLERANCE));
  }

  Progress at(Instant time, Optional<Instant> following) {
    return new Progress(time, following, owed, last, covered, skipped, lastSkipped);
  }

  Progress owing(List<Instant> times) {
    return new Progress(through, next, List.copyOf(times), last, covered, skipped, lastSkipped);
  }

  Progress enqueued(Occurrence occurrence, RunPeriod period) {
    return new Progress(
        through,
        next,
        owed,
        Optional.of(occurrence),
        Optional.of(period.end()),
        skipped,
        lastSkipped);
  }

  Progress skipping(long count, Instant latest) {
    return new Progress(through, next, owed, last, covered, skipped + count, Optional.of(latest));
  }
}
