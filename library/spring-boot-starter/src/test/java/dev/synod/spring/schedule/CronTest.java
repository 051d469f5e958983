package dev.synod.spring.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.schedule.Schedule;
import dev.synod.testing.Large;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.scheduling.support.CronExpression;

/** The meaning of cron expressions. It is tested here, because this module has the library. */
class CronTest {

  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  private static Stream<Instant> after(Instant start, Schedule schedule) {
    return Stream.iterate(start, time -> schedule.next(time).orElseThrow()).skip(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "*/20 * * * * *",
        "0 0/30 8-10 * * MON-FRI",
        "0 0 0 L * *",
        "0 0 0 LW * ?",
        "0 0 9 ? * FRI#2",
        "0 0 0 * * 5L",
        "0 0 6 1-7 * MON",
        "0 0 0 29 2 *",
        "0 0 0 * * 0",
        "@weekly",
        "@HOURLY"
      })
  void anExpressionMeansWhatItMeansInScheduled(String expression) {
    ZoneId zone = ZoneId.of("Asia/Kolkata");
    CronExpression spring = CronExpression.parse(expression);

    assertThat(after(START, Schedule.cron(expression, zone)).limit(30))
        .containsExactlyElementsOf(
            Stream.iterate(START.atZone(zone), spring::next)
                .skip(1)
                .limit(30)
                .map(ZonedDateTime::toInstant)
                .toList());
  }

  @Test
  void fiveFieldsBeginWithTheMinuteAndTheDefaultZoneIsUtc() {
    assertThat(Schedule.cron(" 30  7 * * 1-5")).isEqualTo(Schedule.cron("0 30 7 * * 1-5"));
    assertThat(Schedule.cron("30 7 * * 0").next(START))
        .contains(Instant.parse("2026-01-04T07:30:00Z"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 0 0 30 2 *       | never matches
          0 * 2 * 3 SUNL     | never matches
          0 0 12 * * ? 2027  | year field
          0 0 12 ? * 2       | Sunday in Quartz
          0 0 12 ? * MON,6#3 | Sunday in Quartz
          0 0 13 * FRI       | either day field
          0 0 * * */2        | steps through the week
          0 */90 * * * *     | exceeds the range
          0 0 9 28W * *      | skips a month
          0 0 9 1,31W * *    | skips a month
          0 0 25 * * *       | 25
          @reboot            | the macros are
          * *                | expected 6 fields
          """)
  void anInvalidOrAmbiguousExpressionIsRejected(String expression, String reason) {
    assertThatThrownBy(() -> Schedule.cron(expression, ZoneId.of("Europe/Berlin")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("invalid cron expression '" + expression + "'")
        .hasMessageContaining(reason);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Europe/Berlin       | 30 2 * * *     | 2026-03-28T12:00Z | 03:00+02:00 02:30+02:00
          Europe/Berlin       | 30 2 * * *     | 2026-10-24T12:00Z | 02:30+02:00 02:30+01:00
          Europe/Berlin       | 0 2,3 * * *    | 2026-03-28T12:00Z | 03:00+02:00 02:00+02:00
          Europe/Berlin       | 30 0-23 * * *  | 2026-10-25T00:00Z | 02:30+02:00 02:30+01:00
          Europe/Berlin       | 0/30 2 * * *   | 2026-10-25T00:00Z | 02:30+02:00 02:00+01:00
          Australia/Lord_Howe | 15 2 * * *     | 2026-10-03T00:00Z | 02:30+11:00 02:15+11:00
          America/Santiago    | @daily         | 2025-09-06T12:00Z | 01:00-03:00 00:00-03:00
          Africa/Cairo        | 0 */2 * * *    | 2025-04-24T19:00Z | 22:00+02:00 02:00+03:00
          """)
  void aFixedTimeRunsOnceAndAPaceIsKept(
      ZoneId zone, String expression, OffsetDateTime start, String expected) {
    assertThat(after(start.toInstant(), Schedule.cron(expression, zone)).limit(2))
        .map(time -> time.atZone(zone).toOffsetDateTime().toOffsetTime().toString())
        .containsExactly(expected.split(" "));
  }

  /** 2011 has the day that Samoa skipped. */
  @ParameterizedTest
  @ValueSource(ints = {2011, 2026})
  @Large
  void theTransitionsOfAllZonesAgreeWithAClockThatIsWatched(int year) {
    Instant from = LocalDateTime.of(year, 1, 1, 0, 0).toInstant(ZoneOffset.UTC);
    Set<ZoneOffsetTransition> seen = new HashSet<>();
    for (String id : ZoneId.getAvailableZoneIds()) {
      ZoneId zone = ZoneId.of(id);
      ZoneOffsetTransition change = zone.getRules().nextTransition(from);
      while (change != null && change.getDateTimeBefore().getYear() == year) {
        if (seen.add(change)) {
          compareAround(change.getInstant(), zone);
        }
        change = zone.getRules().nextTransition(change.getInstant());
      }
    }
    assertThat(seen).hasSizeGreaterThan(40);
  }

  private static void compareAround(Instant change, ZoneId zone) {
    compare(change, zone, "*/15 * * * *", false, time -> time.getMinute() % 15 == 0);
    compare(
        change,
        zone,
        "0 */2 * * *",
        false,
        time -> time.getMinute() == 0 && time.getHour() % 2 == 0);
    compare(change, zone, "0 0 * * *", true, time -> time.getMinute() == 0 && time.getHour() == 0);
    compare(
        change,
        zone,
        "15,45 1-3,23 * * *",
        true,
        time -> time.getMinute() % 30 == 15 && List.of(1, 2, 3, 23).contains(time.getHour()));
  }

  /**
   * Watches the clock as Vixie cron does. A fixed time runs when the clock first reaches or passes
   * it, and any other expression runs whenever the clock shows a match.
   */
  private static void compare(
      Instant change,
      ZoneId zone,
      String expression,
      boolean fixed,
      Predicate<LocalDateTime> matches) {
    Duration tick = Duration.ofMinutes(1);
    Instant start = change.minus(Duration.ofHours(4));
    Instant end = change.plus(Duration.ofHours(4));
    List<Instant> expected = new ArrayList<>();
    LocalDateTime reached = LocalDateTime.ofInstant(start, zone);
    for (Instant now = start.plus(tick); now.isBefore(end); now = now.plus(tick)) {
      LocalDateTime shown = LocalDateTime.ofInstant(now, zone);
      boolean passed = false;
      while (reached.isBefore(shown)) {
        reached = reached.plus(tick);
        passed |= matches.test(reached);
      }
      if (fixed ? passed : matches.test(shown)) {
        expected.add(now);
      }
    }
    Schedule schedule = Schedule.cron(expression, zone);
    assertThat(after(start, schedule).takeWhile(end::isAfter).toList())
        .as("%s in %s", expression, zone)
        .isEqualTo(expected);
    // A schedule can also be created or changed just after the transition.
    Instant later = change.plusSeconds(1);
    assertThat(schedule.next(later))
        .isEqualTo(after(start, schedule).filter(later::isBefore).findFirst());
  }
}
