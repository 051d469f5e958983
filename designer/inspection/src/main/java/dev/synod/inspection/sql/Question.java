package dev.synod.inspection.sql;

import dev.synod.inspection.server.Finding;
import dev.synod.inspection.server.Finding.Danger;
import dev.synod.inspection.server.InspectionException;
import dev.synod.inspection.sql.Check.Judgement;
import java.util.function.Supplier;

/**
 * A cause of trouble. A {@link Check} also has the one query that asks for it.
 *
 * @param cause a sentence that is true if it is found
 * @param threshold from which value on it counts as found
 * @param mend how to mend it
 */
public record Question(String cause, Danger danger, String threshold, String mend) {

  /** The finding; unknown if the server refuses what the judge asks of it. */
  public Finding judged(Supplier<Judgement> judge) {
    Judgement judgement;
    try {
      judgement = judge.get();
    } catch (InspectionException refused) {
      judgement = Judgement.unknown(String.valueOf(refused.getMessage()));
    }
    return new Finding(cause, danger, judgement.outcome(), judgement.measured(), threshold, mend);
  }
}
