package dev.synod.review.terraform;

import java.time.LocalDate;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Evaluates the six-field cron expressions of AWS, except for L, W, # and specific years. */
final class BackupSchedule {

  private static final Pattern CRON =
      Pattern.compile("CRON\\((\\S+) +(\\S+) +(\\S+) +(\\S+) +(\\S+) +\\*\\)");
  private static final Pattern RANGE =
      Pattern.compile("(?:[*?]|(\\w{1,3})(?:-(\\w{1,3}))?)(?:/([1-9]\\d?))?");
  private static final List<String> DAYS = List.of("SUN", "MON", "TUE", "WED", "THU", "FRI", "SAT");
  private static final List<String> MONTHS =
      List.of("JAN", "FEB", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC");

  private BackupSchedule() {}

  /** Returns the longest time between two runs, or nothing if the expression is not supported. */
  static OptionalInt longestGapSeconds(String expression) {
    Matcher cron = CRON.matcher(expression.strip().toUpperCase(Locale.ROOT));
    if (!cron.matches()) {
      return OptionalInt.empty();
    }
    BitSet minutes = field(cron.group(1), 0, 59, List.of());
    int[] times =
        field(cron.group(2), 0, 23, List.of()).stream()
            .flatMap(hour -> minutes.stream().map(minute -> hour * 3600 + minute * 60))
            .toArray();
    BitSet days = field(cron.group(3), 1, 31, List.of());
    BitSet months = field(cron.group(4), 1, 12, MONTHS);
    BitSet weekdays = field(cron.group(5), 1, 7, DAYS);
    int previous = -1;
    int longest = 0;
    // These three years include a leap year.
    for (int day = 0; day < 3 * 366; day++) {
      LocalDate date = LocalDate.of(2023, 1, 1).plusDays(day);
      if (days.get(date.getDayOfMonth())
          && months.get(date.getMonthValue())
          && weekdays.get(date.getDayOfWeek().getValue() % 7 + 1)) {
        for (int time : times) {
          int run = day * Recovery.DAY_SECONDS + time;
          longest = previous < 0 ? 0 : Math.max(longest, run - previous);
          previous = run;
        }
      }
    }
    return longest == 0 ? OptionalInt.empty() : OptionalInt.of(longest);
  }

  /** Returns the values that a field matches, or none if it is not supported. */
  private static BitSet field(String text, int least, int most, List<String> names) {
    BitSet values = new BitSet();
    for (String part : text.split(",", -1)) {
      Matcher range = RANGE.matcher(part);
      if (!range.matches()) {
        return new BitSet();
      }
      boolean open = range.group(1) == null || range.group(3) != null;
      int first = range.group(1) == null ? least : number(range.group(1), names);
      int last = range.group(2) != null ? number(range.group(2), names) : open ? most : first;
      if (first < least || last < first || last > most) {
        return new BitSet();
      }
      int step = range.group(3) == null ? 1 : Integer.parseInt(range.group(3));
      IntStream.iterate(first, value -> value <= last, value -> value + step).forEach(values::set);
    }
    return values;
  }

  private static int number(String text, List<String> names) {
    return names.contains(text)
        ? names.indexOf(text) + 1
        : text.matches("\\d+") ? Integer.parseInt(text) : -1;
  }
}
