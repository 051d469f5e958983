package dev.synod.inspection.postgres;

import dev.synod.inspection.server.Urgency;
import dev.synod.inspection.sql.Check.Judgement;
import dev.synod.inspection.sql.Names;
import dev.synod.inspection.sql.Row;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds partitioned tables whose last partition ends soon. */
final class PartitionBounds {

  /** So many periods should be left. */
  private static final int PERIODS_AHEAD = 2;

  /** The first of the values that each bound has, as the catalogue stores it. */
  private static final Pattern VALUES =
      Pattern.compile(
          ".*?:lowerdatums \\(%1$s.*:upperdatums \\(%1$s.*"
              .formatted(
                  "\\{PARTITIONRANGEDATUM :kind 0 :value \\{CONST :consttype (\\d+).*?"
                      + ":constvalue \\d+ \\[ ([-\\d ]+) \\]"));

  private static final Pattern UP_TO_MAXVALUE =
      Pattern.compile(":upperdatums \\(\\{PARTITIONRANGEDATUM :kind 1");

  private static final Pattern BYTES = Pattern.compile(" ");

  /** The numbers of the types date, timestamp, and timestamp with time zone. */
  private static final String DATE = "1082";

  private static final List<String> TIMESTAMPS = List.of("1114", "1184");

  private static final LocalDate FIRST_DAY = LocalDate.of(2000, 1, 1);
  private static final long MICROS_OF_A_DAY = 86_400_000_000L;

  private record Period(LocalDate from, LocalDate to) {}

  private PartitionBounds() {}

  /** Judges partitions by their bounds; only ranges of dates end one day. */
  static Judgement judge(List<Row> partitions) {
    Map<String, Period> last = new TreeMap<>();
    List<String> found = new ArrayList<>();
    Set<String> unbounded = new HashSet<>();
    List<Urgency> urgencies = new ArrayList<>(List.of(Urgency.RISK));
    for (Row partition : partitions) {
      String table = partition.text("name");
      Period period = period(partition.text("bound"));
      // Later rows of a nested table go to one of its siblings.
      if (partition.is("nested")
          || partition.is("fallback")
          || UP_TO_MAXVALUE.matcher(partition.text("bound")).find()) {
        unbounded.add(table);
      }
      if (partition.is("fallback") && partition.count("rows") > 0) {
        found.add("%s has rows in its default partition".formatted(table));
      } else if (period != null) {
        last.merge(table, period, (one, other) -> one.to.isAfter(other.to) ? one : other);
      }
    }
    last.forEach((table, period) -> {
      LocalDate today = LocalDate.parse(partitions.getFirst().text("today"));
      long length = ChronoUnit.DAYS.between(period.from, period.to);
      if (ChronoUnit.DAYS.between(today, period.to) < PERIODS_AHEAD * length) {
        found.add("the last partition of %s ends on %s".formatted(table, period.to));
        if (!unbounded.contains(table)) {
          urgencies.add(urgency(ChronoUnit.DAYS.between(today, period.to), length));
        }
      }
    });
    return Judgement.of(
            !found.isEmpty(),
            found.isEmpty()
                ? Names.count(last.size(), "table") + " partitioned by date"
                : String.join(", ", found))
        .failing(Collections.min(urgencies, Urgency.MOST_URGENT_FIRST));
  }

  /**
   * The period of a partition; null if it has no dates. PostgreSQL can write bounds as SQL too, but
   * locks the partition for it.
   */
  private static @Nullable Period period(String bound) {
    Matcher values = VALUES.matcher(bound);
    if (!values.matches()) {
      return null;
    }
    LocalDate from = date(values.group(1), values.group(2));
    LocalDate to = date(values.group(3), values.group(4));
    return from == null || to == null || !to.isAfter(from) ? null : new Period(from, to);
  }

  private static @Nullable LocalDate date(String type, String bytes) {
    long value = 0;
    for (String each : BYTES.split(bytes, -1)) {
      value = value >>> 8 | Long.parseLong(each) << 56;
    }
    if (type.equals(DATE)) {
      return FIRST_DAY.plusDays(value);
    }
    return TIMESTAMPS.contains(type)
        ? FIRST_DAY.plusDays(Math.floorDiv(value, MICROS_OF_A_DAY))
        : null;
  }

  /**
   * A job may still create the next partition in time, and a table that ended long ago is probably
   * an archive. Neither is critical. The bound may be at any hour of its last day.
   */
  private static Urgency urgency(long daysLeft, long periodDays) {
    if (daysLeft >= 0) {
      return new Urgency.Soon((double) daysLeft, false);
    }
    return -daysLeft <= Math.clamp(periodDays, 7, 31) ? Urgency.NOW : Urgency.RISK;
  }
}
