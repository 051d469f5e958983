package dev.synod.patterns.saga;

import dev.synod.patterns.saga.EarlierRequests.Extent;
import dev.synod.patterns.work.KeyDigest;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The {@link EarlierRequests} of a step, with the point at which no attempt was running and they
 * were stored. A crash leaves the text behind, and earlier releases keep it through their own
 * attempts, so it is complete only for the attempt that directly follows that point.
 *
 * @param step a digest of the step's name and direction
 * @param attempt the number of the last attempt that has ended, or 0 if the saga was parked
 * @param interventions the number of interventions, each of which restarts the count of attempts
 */
record StoredRequests(String step, int attempt, int interventions, EarlierRequests requests) {

  private static final int STEP_CHARACTERS = 8;
  private static final Pattern TEXT =
      Pattern.compile(
          "sent by ([0-9a-f]+) until ([0-9]{1,9}) ([0-9]{1,9}) ([a-z]+(?: [+?][^ :@]*@[^ :]*)*)");

  /** Returns a saga that is parked or waits for a retry, with a record of its requests. */
  static Progress add(Progress idle, EarlierRequests requests) {
    StoredRequests stored =
        new StoredRequests(stepOf(idle), lastAttempt(idle), idle.interventions().size(), requests);
    return idle.with(idle.run().with(Optional.of(stored)));
  }

  /** Returns what the attempts before the current one of a running saga may have sent. */
  static EarlierRequests before(Progress running) {
    int earlier = running.attempt().number() - 1;
    return earlier == 0 ? EarlierRequests.NOTHING : until(earlier, running);
  }

  /** Returns what all attempts may have sent, including one that has not ended. */
  static EarlierRequests of(Progress found) {
    return until(lastAttempt(found), found);
  }

  private static EarlierRequests until(int attempt, Progress progress) {
    Optional<StoredRequests> stored =
        progress.run().requests().filter(it -> it.step.equals(stepOf(progress)));
    EarlierRequests known = stored.map(StoredRequests::requests).orElse(EarlierRequests.NOTHING);
    boolean isComplete =
        stored
            .filter(it -> it.attempt == attempt)
            .filter(it -> it.interventions == progress.interventions().size())
            .isPresent();
    return isComplete ? known : known.atLeast(Extent.UNRECORDED);
  }

  private static int lastAttempt(Progress progress) {
    return progress.phase().isUnderWay() ? progress.attempt().number() : 0;
  }

  private static String stepOf(Progress progress) {
    String direction = progress.phase().isForward() ? "action" : "compensation";
    return KeyDigest.of(List.of(direction, progress.steps().get(progress.index())))
        .substring(0, STEP_CHARACTERS);
  }

  String text() {
    return "sent by " + step + " until " + attempt + " " + interventions + " " + requests.text();
  }

  /** Reads a stored text, or returns empty if it is another kind of text. */
  static Optional<StoredRequests> read(String text) {
    Matcher found = TEXT.matcher(text);
    return found.matches()
        ? Optional.of(
            new StoredRequests(
                found.group(1),
                Integer.parseInt(found.group(2)),
                Integer.parseInt(found.group(3)),
                EarlierRequests.parse(found.group(4))))
        : Optional.empty();
  }
}
