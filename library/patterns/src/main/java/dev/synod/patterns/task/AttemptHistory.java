package dev.synod.patterns.task;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How the earlier attempts of a task ended. It is stored at the end of the task's note, as in
 * {@code [attempts=4 unfinished=3 consecutive=3 crashes=1]}, so it needs no column that the tables
 * of earlier releases lack. The store counts every claim, so an attempt that the history does not
 * cover is one that did not finish.
 *
 * @param attempts the number of attempts that the history covers
 * @param unfinished how many of them ended with an expired lease
 * @param consecutive how many have done so since a handler last returned
 * @param crashes how many of the consecutive ones were isolated
 * @param isolated whether the next attempt has begun in {@link Isolation}
 */
record AttemptHistory(
    int attempts, int unfinished, int consecutive, int crashes, boolean isolated) {
  static final AttemptHistory NONE = failures(0);

  /** How the note of {@link TaskOperator#retry} begins. It quotes a history that is void. */
  private static final String RETRIED = "retry by ";

  private static final Pattern STORED =
      Pattern.compile(
          " \\[attempts=(\\d{1,9})"
              + "(?: unfinished=(\\d{1,9}) consecutive=(\\d{1,9}) crashes=(\\d{1,9}))?"
              + "( isolated)?]$");

  static AttemptHistory failures(int attempts) {
    return new AttemptHistory(attempts, 0, 0, 0, false);
  }

  /** Returns the history in a note, or empty if a worker of an earlier release wrote the note. */
  static Optional<AttemptHistory> in(String note) {
    if (note.isEmpty() || note.startsWith(RETRIED)) {
      return Optional.of(NONE);
    }
    Matcher found = STORED.matcher(note);
    if (!found.find()) {
      return Optional.empty();
    }
    boolean isolated = found.group(5) != null;
    return Optional.of(
        new AttemptHistory(
            count(found, 1), count(found, 2), count(found, 3), count(found, 4), isolated));
  }

  private static int count(Matcher found, int group) {
    return found.group(group) == null ? 0 : Integer.parseInt(found.group(group));
  }

  /** Returns a note with the given reason and this history. */
  String note(String reason) {
    String counts =
        unfinished == 0
            ? ""
            : " unfinished=" + unfinished + " consecutive=" + consecutive + " crashes=" + crashes;
    String suffix = " [attempts=" + attempts + counts + (isolated ? " isolated]" : "]");
    return Delivery.storable(STORED.matcher(reason).replaceFirst(""), suffix);
  }

  /** Returns the history of all attempts before the given one. */
  AttemptHistory before(int attempt) {
    int missing = attempt - 1 - attempts;
    if (missing == 0) {
      // An isolated attempt that the store has not counted was postponed by a living process.
      return isolated ? returned(attempts) : this;
    }
    int blamed = isolated ? crashes + 1 : crashes;
    return new AttemptHistory(
        attempt - 1, unfinished + missing, consecutive + missing, blamed, false);
  }

  /** Returns the history after the process has survived the given attempt. */
  AttemptHistory returned(int attempt) {
    return new AttemptHistory(attempt, unfinished, 0, 0, false);
  }

  AttemptHistory inIsolation() {
    return new AttemptHistory(attempts, unfinished, consecutive, crashes, true);
  }

  int failed() {
    return attempts - unfinished;
  }

  /** A single unfinished attempt is what any killed process leaves behind. */
  boolean isSuspect() {
    return consecutive >= 2;
  }
}
