package dev.synod.patterns.schedule;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The fields of a cron expression in Spring's dialect. Expressions that Spring would read
 * differently from the scheduler for which they were probably written are rejected.
 *
 * @param fields six fields, or one macro such as {@code @daily}
 */
record CronFields(List<String> fields) {
  private static final int MAX_CHARS = 500;
  private static final int MINUTE = 1;
  private static final int HOUR = 2;
  private static final int DAY_OF_MONTH = 3;
  private static final int DAY_OF_WEEK = 5;

  /** The number of values that each field has. */
  private static final List<Integer> SIZES = List.of(60, 60, 24, 31, 12, 7);

  private static final Pattern STEP = Pattern.compile("/(\\d{1,9})");
  private static final Pattern NUMBERED_DAY = Pattern.compile("(^|[,-])\\d");
  private static final Pattern LATE_WEEKDAY = Pattern.compile("(2[89]|3[01])W");
  private static final Pattern ALL_MINUTES = Pattern.compile("(\\*|0-59)(/\\d+)?|0/\\d+");
  private static final Pattern ALL_HOURS = Pattern.compile("(\\*|0-23)(/\\d+)?|0/\\d+");

  static CronFields of(String expression) {
    require(expression.length() <= MAX_CHARS, "expected at most " + MAX_CHARS + " characters");
    List<String> fields = new ArrayList<>(List.of(expression.strip().split("\\s+", -1)));
    if (fields.size() == 1 && fields.getFirst().startsWith("@")) {
      String macro = fields.getFirst().toLowerCase(Locale.ROOT);
      require(
          macro.matches("@(yearly|annually|monthly|weekly|daily|midnight|hourly)"),
          "the macros are @yearly, @annually, @monthly, @weekly, @daily, @midnight and @hourly");
      return new CronFields(List.of(macro));
    }
    require(
        fields.size() == 5 || fields.size() == 6,
        "expected 6 fields (second, minute, hour, day of month, month, day of week), or 5 without"
            + " the second, but found "
            + fields.size()
            + (fields.size() == 7 ? "; Quartz's year field is not supported" : ""));
    if (fields.size() == 5) {
      fields.addFirst("0");
      checkUnix(fields.get(DAY_OF_MONTH), fields.get(DAY_OF_WEEK));
    }
    require(
        !fields.get(DAY_OF_MONTH).equals("?")
            || !NUMBERED_DAY.matcher(fields.get(DAY_OF_WEEK)).find(),
        "day 1 of the week is Sunday in Quartz and Monday in Spring; use a name such as MON");
    require(
        !LATE_WEEKDAY.matcher(fields.get(DAY_OF_MONTH)).find(),
        "Spring skips a month in which that day is the last one and a Sunday; use LW, or 27W or"
            + " earlier");
    checkSteps(fields);
    return new CronFields(List.copyOf(fields));
  }

  private static void checkUnix(String dayOfMonth, String dayOfWeek) {
    require(
        dayOfMonth.matches("[*?]") || dayOfWeek.matches("[*?]"),
        "Unix cron runs when either day field matches, and Spring when both do; use two schedules"
            + " for the former, or six fields for the latter");
    require(
        !dayOfWeek.contains("/") || dayOfWeek.equals("*/1"),
        "steps through the week begin on Sunday in Unix cron and on Monday in Spring; list the"
            + " days by name");
  }

  private static void checkSteps(List<String> fields) {
    for (int index = 0; index < fields.size(); index++) {
      Matcher step = STEP.matcher(fields.get(index));
      while (step.find()) {
        require(
            Integer.parseInt(step.group(1)) <= SIZES.get(index),
            "the step in '%s' exceeds the range of its field; use a fixed interval"
                .formatted(fields.get(index)));
      }
    }
  }

  private static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new IllegalArgumentException(otherwise);
    }
  }

  /** Returns whether the expression names times of day, instead of a pace. */
  boolean hasFixedTimes() {
    return fields.size() == 1
        ? !fields.getFirst().equals("@hourly")
        : !ALL_MINUTES.matcher(fields.get(MINUTE)).matches()
            && !ALL_HOURS.matcher(fields.get(HOUR)).matches();
  }

  String text() {
    return String.join(" ", fields);
  }
}
