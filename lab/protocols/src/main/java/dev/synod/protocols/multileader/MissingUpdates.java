package dev.synod.protocols.multileader;

import dev.synod.time.vector.Dot;
import dev.synod.time.vector.VectorClock;
import java.util.Map;
import java.util.TreeMap;

/**
 * Detects updates that sessions have seen and that are lost: an update without acknowledgement may
 * have been read from its only copy, before that disk was lost.
 */
final class MissingUpdates {

  private final Map<Long, Absence> absences = new TreeMap<>();

  /** The number of updates of an origin when one was first missing. */
  private record Absence(long known, long sinceNanos) {}

  /**
   * Whether an update is missing whose origin has sent nothing for long.
   *
   * @param seen the session's updates
   * @param known this member's updates
   */
  boolean areFinal(VectorClock seen, VectorClock known, long nowNanos, long patienceNanos) {
    boolean lost = false;
    for (Dot last : seen.lastEvents()) {
      if (!known.contains(last)) {
        long here = known.counter(last.node());
        Absence absence = absences.get(last.node());
        if (absence == null || absence.known() != here) {
          absences.put(last.node(), new Absence(here, nowNanos));
        } else if (nowNanos - absence.sinceNanos() > patienceNanos) {
          lost = true;
        }
      }
    }
    return lost;
  }
}
