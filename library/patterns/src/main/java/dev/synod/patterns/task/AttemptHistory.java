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
 * @param sent what the attempts may have sent. {@code [sent=60]} precedes the history, and remains
 *     true whatever follows. {@code unsent=60} is within it, where earlier releases cannot read it,
 *     so they replace the history before they run the task.
 */
record AttemptHistory(
    int attempts,
    int unfinished,
    int consecutive,
    int crashes,
    boolean isolated,
    SentRequests sent) {
  static final AttemptHistory NONE = failures(0);

  /** How the note of {@link TaskOperator#retry} begins. It quotes a history that is void. */
  private static final String RETRIED = "retry by ";

  private static final Pattern STORED =
      Pattern.compile(
          "(?: \\[sent=(?<sent>\\d{1,12})])? \\[attempts=(?<attempts>\\d{1,9})"
              + "(?: unfinished=(?<unfinished>\\d{1,9}) consecutive=(?<consecutive>\\d{1,9})"
              + " crashes=(?<crashes>\\d{1,9}))?"
              + "(?: unsent=(?<unsent>\\d{1,12}))?(?<isolated> isolated)?]$");

  static AttemptHistory failures(int attempts) {
    return new AttemptHistory(attempts, 0, 0, 0, false, SentRequests.UNKNOWN);
  }

  /** Returns the history in a note, or empty if a worker of an earlier release wrote the note. */
  static Optional<AttemptHistory> in(String note) {
    if (note.isEmpty()) {
      return Optional.of(NONE.with(SentRequests.NONE));
    }
    return note.startsWith(RETRIED) ? Optional.of(NONE.with(quotedIn(note))) : atEndOf(note);
  }

  /**
   * Returns what an operator's retry quotes. Only a dead letter's record is complete, because an
   * attempt of a waiting task may have left none.
   */
  private static SentRequests quotedIn(String note) {
    AttemptHistory quoted = atEndOf(note).orElse(NONE);
    boolean isOfDeadLetter = quoted.attempts == 0 && note.lastIndexOf(RETRIED) == 0;
    return isOfDeadLetter ? quoted.sent : quoted.sent.afterUnrecorded();
  }

  private static Optional<AttemptHistory> atEndOf(String note) {
    Matcher found = STORED.matcher(note);
    if (!found.find()) {
      return Optional.empty();
    }
    boolean isUnsent = found.group("unsent") != null;
    String age = found.group(isUnsent ? "unsent" : "sent");
    return Optional.of(
        new AttemptHistory(
            count(found, "attempts"),
            count(found, "unfinished"),
            count(found, "consecutive"),
            count(found, "crashes"),
            found.group("isolated") != null,
            new SentRequests(!isUnsent, age == null ? 0 : Long.parseLong(age))));
  }

  private static int count(Matcher found, String group) {
    return found.group(group) == null ? 0 : Integer.parseInt(found.group(group));
  }

  /** Returns a note with the given reason and this history. */
  String note(String reason) {
    String counts =
        unfinished == 0
            ? ""
            : " unfinished=" + unfinished + " consecutive=" + consecutive + " crashes=" + crashes;
    String since =
        sent.isPossible() && sent.ageSeconds() > 0 ? " [sent=" + sent.ageSeconds() + "]" : "";
    String unsent = sent.isPossible() ? "" : " unsent=" + sent.ageSeconds();
    String suffix =
        since + " [attempts=" + attempts + counts + unsent + (isolated ? " isolated]" : "]");
    return Delivery.storable(reasonIn(reason), suffix);
  }

  /** Returns a note without the history at its end. */
  static String reasonIn(String note) {
    return STORED.matcher(note).replaceFirst("");
  }

  /** Returns the note of a dead letter, whose retry counts the attempts anew. */
  String deadLetterNote(String reason) {
    return sent.equals(SentRequests.UNKNOWN) ? reasonIn(reason) : NONE.with(sent).note(reason);
  }

  AttemptHistory with(SentRequests other) {
    return new AttemptHistory(attempts, unfinished, consecutive, crashes, isolated, other);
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
        attempt - 1,
        unfinished + missing,
        consecutive + missing,
        blamed,
        false,
        sent.afterUnrecorded());
  }

  /** Returns the history after the process has survived the given attempt. */
  AttemptHistory returned(int attempt) {
    return new AttemptHistory(attempt, unfinished, 0, 0, false, sent);
  }

  AttemptHistory inIsolation() {
    return new AttemptHistory(attempts, unfinished, consecutive, crashes, true, sent);
  }

  int failed() {
    return attempts - unfinished;
  }

  /** A single unfinished attempt is what any killed process leaves behind. */
  boolean isSuspect() {
    return consecutive >= 2;
  }
}
