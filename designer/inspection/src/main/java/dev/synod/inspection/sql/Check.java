package dev.synod.inspection.sql;

import dev.synod.inspection.server.Finding;
import dev.synod.inspection.server.Finding.Danger;
import dev.synod.inspection.server.Finding.Outcome;
import java.util.List;
import java.util.function.Function;

/**
 * A question to a server about one cause of trouble.
 *
 * @param cause a sentence that is true if it is found
 * @param threshold from which value on it counts as found
 * @param mend how to mend it
 * @param judge the answer, from the rows of the query
 */
public record Check(
    String cause,
    Danger danger,
    String threshold,
    String mend,
    String query,
    Function<List<Row>, Judgement> judge) {

  /** An answer, and the measured values. */
  public record Judgement(Outcome outcome, String measured) {

    public static Judgement of(boolean found, String measured) {
      return new Judgement(found ? Outcome.FOUND : Outcome.NONE, measured);
    }

    public static Judgement unknown(String reason) {
      return new Judgement(Outcome.UNKNOWN, reason);
    }
  }

  public Finding ask(ReadingSession session) {
    return judged(session.ask(query));
  }

  /** The finding for an answer. */
  public Finding judged(Answer answer) {
    return new Question(cause, danger, threshold, mend).judged(() -> judge.apply(answer.orThrow()));
  }
}
