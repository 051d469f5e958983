package dev.synod.inspection.sql;

import dev.synod.inspection.server.Finding;
import dev.synod.inspection.server.Finding.Danger;
import dev.synod.inspection.server.Finding.Outcome;
import dev.synod.inspection.server.InspectionException;
import java.util.List;
import java.util.function.Function;

/**
 * A question to a server about one cause of trouble.
 *
 * @param <S> what the judge reads the server with
 * @param cause a sentence that is true if it is found
 * @param threshold from which value on it counts as found
 * @param mend how to mend it
 */
public record Check<S>(
    String cause, Danger danger, String threshold, String mend, Function<S, Judgement> judge) {

  /** An answer, and the measured values. */
  public record Judgement(Outcome outcome, String measured) {

    public static Judgement of(boolean found, String measured) {
      return new Judgement(found ? Outcome.FOUND : Outcome.NONE, measured);
    }

    public static Judgement unknown(String reason) {
      return new Judgement(Outcome.UNKNOWN, reason);
    }
  }

  /** A check that judges the rows of a query. */
  public static Check<ReadingSession> ofRows(
      String cause,
      Danger danger,
      String threshold,
      String mend,
      String query,
      Function<List<Row>, Judgement> judge) {
    return new Check<>(cause, danger, threshold, mend, session -> judge.apply(session.ask(query)));
  }

  /** A check that judges the only row of a query. */
  public static Check<ReadingSession> ofRow(
      String cause,
      Danger danger,
      String threshold,
      String mend,
      String query,
      Function<Row, Judgement> judge) {
    return ofRows(cause, danger, threshold, mend, query, rows -> judge.apply(rows.getFirst()));
  }

  /** The finding of each check. */
  public static <S> List<Finding> askAll(List<Check<S>> checks, S server) {
    return checks.stream().map(check -> check.ask(server)).toList();
  }

  /** The finding; unknown if the server refuses what the judge asks of it. */
  public Finding ask(S server) {
    Judgement judgement;
    try {
      judgement = judge.apply(server);
    } catch (InspectionException refused) {
      judgement = Judgement.unknown(String.valueOf(refused.getMessage()));
    }
    return new Finding(cause, danger, judgement.outcome(), judgement.measured(), threshold, mend);
  }
}
