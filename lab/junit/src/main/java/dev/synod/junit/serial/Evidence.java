package dev.synod.junit.serial;

import dev.synod.core.api.Internal;
import dev.synod.junit.diagnosis.Account;
import dev.synod.junit.fault.Fault;
import java.util.List;

/**
 * A deviation, and the run that shows it.
 *
 * @param seed replays the run
 * @param faults the kinds of fault in the run
 * @param account the table of its events, and the anomaly
 */
@Internal
public record Evidence(Deviation deviation, long seed, List<Fault> faults, Account account) {

  /** Copies the list. */
  public Evidence {
    faults = List.copyOf(faults);
  }
}
