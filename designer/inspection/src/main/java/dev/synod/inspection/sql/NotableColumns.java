package dev.synod.inspection.sql;

import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the name of a column suggests. Synod reads no rows, so only the user can confirm it. */
public enum NotableColumns {
  UNIQUE("email|user_?name|login|slug|sku|(serial|invoice|order)_?number"),
  NON_NEGATIVE("(.*_)?(balance|stock)"),
  /** Tells the current row of a history from the earlier ones. */
  CURRENT(
      "(is_?)?current|valid_?(to|until)|(to|end|return)_?date"
          + "|(returned|ended|released)_?(at|on)"),
  PERSONAL(
      "(.*_)?(e_?mail|phone(_?number)?|(first|last|full|sur)_?name|birth_?(date|day)"
          + "|birth|dob|address|street|ssn|iban|passport|salary|gender)"),
  /** The time of a measurement or an event. */
  TIME(
      "time|ts|timestamp|(measured|recorded|observed|sampled|logged|occurred|taken)_?at"
          + "|event_?time");

  private final Pattern names;

  NotableColumns(String names) {
    this.names = Pattern.compile(names, Pattern.CASE_INSENSITIVE);
  }

  /** All of them in lower case, as a regular expression of PostgreSQL, MariaDB and MySQL. */
  public static String regex() {
    return Stream.of(values())
        .map(each -> each.names.pattern())
        .collect(Collectors.joining("|", "^(", ")$"));
  }

  public boolean matches(String column) {
    return names.matcher(column).matches();
  }
}
