package dev.synod.patterns.schedule;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.Optional;

/**
 * A cron expression in a time zone, with the daylight saving rules of Vixie cron. The library sees
 * only local times, because it would skip a fixed time in a gap, and repeat one in an overlap.
 */
record Cron(CronLibrary matches, boolean fixedTimes, ZoneRules rules) implements Recurrence {
  /** Ends the search for an expression that matches only in gaps, after about a century. */
  private static final int MAX_TRANSITIONS = 200;

  static Cron of(CronFields fields, ZoneId zone) {
    return new Cron(CronLibrary.parse(fields.text()), fields.hasFixedTimes(), zone.getRules());
  }

  @Override
  public Optional<Instant> next(Instant after) {
    return fixedTimes ? nextFixedTime(after) : nextOnTheClock(after);
  }

  private Optional<Instant> nextFixedTime(Instant after) {
    ZoneOffset offset = rules.getOffset(after);
    LocalDateTime local = LocalDateTime.ofInstant(after, offset);
    ZoneOffsetTransition overlap = rules.getTransition(local);
    if (overlap != null && offset.equals(overlap.getOffsetAfter())) {
      // The clock is repeating these times, and they have had their turn.
      local = overlap.getDateTimeBefore().minusNanos(1);
    }
    return matches.after(local).map(this::firstReached);
  }

  private Instant firstReached(LocalDateTime local) {
    ZoneOffsetTransition transition = rules.getTransition(local);
    if (transition == null) {
      return local.toInstant(rules.getOffset(local));
    }
    return transition.isGap()
        ? transition.getInstant()
        : local.toInstant(transition.getOffsetBefore());
  }

  /** Returns the next instant at which the clock shows a match, searching offset by offset. */
  private Optional<Instant> nextOnTheClock(Instant after) {
    Instant from = after.plusNanos(1);
    for (int passed = 0; passed < MAX_TRANSITIONS; passed++) {
      ZoneOffset offset = rules.getOffset(from);
      Optional<Instant> match =
          matches
              .after(LocalDateTime.ofInstant(from, offset).minusNanos(1))
              .map(local -> local.toInstant(offset));
      ZoneOffsetTransition change = rules.nextTransition(from);
      if (match.isEmpty() || change == null || match.get().isBefore(change.getInstant())) {
        return match;
      }
      from = change.getInstant();
    }
    return Optional.empty();
  }
}
