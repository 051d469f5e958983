package dev.synod.junit.serial;

import dev.synod.junit.outcome.Outcome;
import dev.synod.junit.outcome.Rows;
import dev.synod.junit.outcome.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Recognizes the marks with which an application says that work is pending or has failed. */
final class Unfinished {

  private static final Pattern STATUS =
      Pattern.compile(
          "([a-z]+[_-])*(pending|in[_ -]?progress|processing|running|started|initiated|queued"
              + "|sending|retry|retrying|awaiting|unknown|failed|failure|error|aborted|compensated"
              + "|compensating)([_-][a-z]+)*",
          Pattern.CASE_INSENSITIVE);

  /** A column that is false or null until the work is done. */
  private static final Pattern DONE =
      Pattern.compile(
          "(is_?)?(sent|done|processed|published|completed|completion|delivered|finished)"
              + "(_?(at|on|date|time))?",
          Pattern.CASE_INSENSITIVE);

  /** A column that is null unless an attempt has failed. */
  private static final Pattern ERROR =
      Pattern.compile(
          "(last_?)?(error|failure|exception)(_?(message|msg|reason|text|code|details?))?",
          Pattern.CASE_INSENSITIVE);

  private Unfinished() {}

  /** Returns whether a value, as a difference shows it, is such a status. */
  static boolean isStatus(String shown) {
    return STATUS.matcher(shown.replaceAll("^[\"']|[\"']$", "")).matches();
  }

  /** Returns whether a run has added a mark that none of these orders adds. */
  static boolean isMarked(Outcome observed, List<Outcome> serial) {
    Set<String> marks = added(observed);
    serial.forEach(each -> marks.removeAll(added(each)));
    return !marks.isEmpty();
  }

  private static Set<String> added(Outcome outcome) {
    Map<String, Integer> before = count(outcome.before());
    Set<String> added = new TreeSet<>();
    count(outcome.after())
        .forEach((mark, count) -> {
          if (count > before.getOrDefault(mark, 0)) {
            added.add(mark);
          }
        });
    return added;
  }

  private static Map<String, Integer> count(Rows rows) {
    Map<String, Integer> marks = new HashMap<>();
    for (Rows.Table table : rows.tables()) {
      for (int at = 0; at < table.columns().size(); at++) {
        String column = table.columns().get(at).name();
        boolean saysDone = DONE.matcher(column).matches();
        boolean saysError = ERROR.matcher(column).matches();
        for (List<Value> row : table.rows()) {
          Value value = row.get(at);
          if ((value instanceof Value.Text(String text) && text.length() < 64 && isStatus(text))
              || (saysDone && (value.equals(Value.NULL) || value.equals(new Value.Truth(false))))) {
            marks.merge(table.qualifiedName() + "." + column + "=" + value, 1, Integer::sum);
          } else if (saysError && value instanceof Value.Text(String text) && !text.isEmpty()) {
            marks.merge(table.qualifiedName() + "." + column, 1, Integer::sum);
          }
        }
      }
    }
    return marks;
  }
}
