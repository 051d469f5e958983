package dev.synod.patterns.schedule;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;

/** When a task recurs, and what becomes of missed and overlapping runs. Instances are immutable. */
public final class Schedule {
  private static final Duration MIN_PERIOD = Duration.ofSeconds(1);
  private static final Duration MAX_PERIOD = Duration.ofDays(3660);
  private static final Instant MAX_TIME = Instant.parse("9999-01-01T00:00:00Z");

  /** An expression is tried from a fixed date, so that its validity does not depend on a clock. */
  private static final Instant TRIAL = Instant.parse("2030-01-01T00:00:00Z");

  private final Definition definition;
  private final Recurrence recurrence;

  private Schedule(Definition definition) {
    this.definition = definition;
    this.recurrence = definition.recurrence();
  }

  private static Schedule of(String rule, String zone) {
    return new Schedule(
        new Definition(
            rule, zone, Optional.empty(), Optional.empty(), Missed.LATEST, Overlap.SKIP));
  }

  /** Like {@link #cron(String, ZoneId)}, in UTC. */
  public static Schedule cron(String expression) {
    return cron(expression, ZoneId.of("UTC"));
  }

  /**
   * Returns a schedule that follows a cron expression in a time zone. A fixed time of day that a
   * clock change skips runs at the change, and one that it repeats runs the first time. An
   * expression with a wildcard for the minute or the hour keeps its pace.
   *
   * @param expression six fields or a macro, as in Spring's {@code @Scheduled}, or the five fields
   *     of Unix cron
   * @throws IllegalArgumentException if the expression is invalid or ambiguous, or never matches
   * @throws IllegalStateException if {@code spring-context} is not on the class path
   */
  public static Schedule cron(String expression, ZoneId zone) {
    try {
      Schedule schedule = of(CronFields.of(expression).text(), zone.getId());
      if (schedule.next(TRIAL).isEmpty()) {
        throw new IllegalArgumentException("it never matches");
      }
      return schedule;
    } catch (IllegalArgumentException invalid) {
      throw new IllegalArgumentException(
          "invalid cron expression '%s': %s".formatted(expression, invalid.getMessage()), invalid);
    }
  }

  /**
   * Returns a schedule with a fixed interval. Its occurrences are whole periods after 1970-01-01
   * UTC, or after {@link #startingAt}, so restarts and slow runs do not shift them.
   *
   * @param period whole milliseconds, from one second to ten years
   */
  public static Schedule every(Duration period) {
    if (period.compareTo(MIN_PERIOD) < 0
        || period.compareTo(MAX_PERIOD) > 0
        || !period.equals(period.truncatedTo(ChronoUnit.MILLIS))) {
      throw new IllegalArgumentException(
          "the interval is %s, expected whole milliseconds from 1 second to %d days"
              .formatted(period, MAX_PERIOD.toDays()));
    }
    return of(Definition.EVERY + period, "UTC");
  }

  /** Returns a copy with the given policy for missed runs. The default is {@link Missed#LATEST}. */
  public Schedule withMissed(Missed missed) {
    return with(
        definition.start(), definition.end(), Objects.requireNonNull(missed), definition.overlap());
  }

  /** Returns a copy with the given policy for overlap. The default is {@link Overlap#SKIP}. */
  public Schedule withOverlap(Overlap overlap) {
    return with(
        definition.start(), definition.end(), definition.missed(), Objects.requireNonNull(overlap));
  }

  /**
   * Returns a copy that has no occurrences before the given time. If that time has passed when the
   * schedule is first stored, the occurrences since then count as {@linkplain Missed missed}.
   *
   * @param start a constant, because another value is another definition; truncated to milliseconds
   */
  public Schedule startingAt(Instant start) {
    return with(bound("start", start), definition.end(), definition.missed(), definition.overlap());
  }

  /**
   * Returns a copy that has no occurrences after the given time. One that is due by then can still
   * run later, as a retry or a {@linkplain Missed missed run}.
   *
   * @param end inclusive; a constant, and truncated to milliseconds, as in {@link #startingAt}
   */
  public Schedule endingAt(Instant end) {
    return with(definition.start(), bound("end", end), definition.missed(), definition.overlap());
  }

  private static Optional<Instant> bound(String what, Instant time) {
    if (time.isBefore(Instant.EPOCH) || time.isAfter(MAX_TIME)) {
      throw new IllegalArgumentException(
          "the %s is %s, expected a year from 1970 to 9998".formatted(what, time));
    }
    return Optional.of(time.truncatedTo(ChronoUnit.MILLIS));
  }

  private Schedule with(
      Optional<Instant> start, Optional<Instant> end, Missed missed, Overlap overlap) {
    return new Schedule(
        new Definition(definition.rule(), definition.zone(), start, end, missed, overlap));
  }

  /** Returns the first occurrence after the given time, or empty if there is none. */
  public Optional<Instant> next(Instant after) {
    return recurrence.next(after);
  }

  /** The options are checked together here, so that they can be set in any order. */
  Definition checked() {
    if (definition.missed() == Missed.ALL && definition.overlap() == Overlap.SKIP) {
      throw new IllegalArgumentException(
          "Missed.ALL needs Overlap.WAIT or Overlap.ALLOW, because Overlap.SKIP would drop all"
              + " missed runs but the first");
    }
    if (definition.start().isPresent()
        && definition.end().isPresent()
        && next(definition.start().get().minusMillis(1)).isEmpty()) {
      throw new IllegalArgumentException(
          "the schedule has no occurrence from its start at %s to its end at %s"
              .formatted(definition.start().get(), definition.end().get()));
    }
    return definition;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Schedule schedule && definition.equals(schedule.definition);
  }

  @Override
  public int hashCode() {
    return Long.hashCode(definition.fingerprint(""));
  }

  @Override
  public String toString() {
    return definition.rule() + " (" + definition.zone() + ")";
  }
}
