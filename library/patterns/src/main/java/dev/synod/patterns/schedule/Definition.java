package dev.synod.patterns.schedule;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;

/**
 * A schedule as plain data. It is stored, so that any process can follow the definition that is in
 * effect, and it can be shown without the cron library or the zone's rules.
 *
 * @param rule a cron expression, or {@link #EVERY} and a duration
 * @param start the earliest time of an occurrence
 * @param end the latest time of an occurrence
 */
record Definition(
    String rule,
    String zone,
    Optional<Instant> start,
    Optional<Instant> end,
    Missed missed,
    Overlap overlap) {
  static final String EVERY = "every ";

  /** Throws a runtime exception if this process cannot evaluate the rule. */
  Recurrence recurrence() {
    Recurrence all =
        period()
            .<Recurrence>map(each -> new Recurrence.Interval(each, start.orElse(Instant.EPOCH)))
            .orElseGet(() -> Cron.of(CronFields.of(rule), ZoneId.of(zone)));
    return after ->
        all.next(start.filter(after::isBefore).map(first -> first.minusNanos(1)).orElse(after))
            .filter(time -> end.filter(time::isAfter).isEmpty());
  }

  /** Returns the time between occurrences; empty for a cron expression. */
  Optional<Duration> period() {
    return rule.startsWith(EVERY)
        ? Optional.of(Duration.parse(rule.substring(EVERY.length())))
        : Optional.empty();
  }

  /** Identifies this definition of the named schedule in all processes and releases. */
  long fingerprint(String name) {
    String from = start.map(Instant::toString).orElse("");
    String until = end.map(Instant::toString).orElse("");
    return Heartbeat.fingerprint(
        String.join("\n", name, rule, zone, from, until, missed.name(), overlap.name()));
  }
}
