package dev.synod.prover.coordination;

import dev.synod.patterns.store.Stored;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What the standby of a simulated store has, and the changes that it has not received. */
final class StoreStandby {

  private final Map<String, Stored> rows = new TreeMap<>();
  private final ArrayDeque<Change> underWay = new ArrayDeque<>();
  private long awayUntil;

  /**
   * A change that the standby has not received.
   *
   * @param received what the primary does when the standby has it
   */
  private record Change(long arrivesNanos, Stored stored, Runnable received) {}

  /** Sends a change after those before it. */
  void send(long arrivesNanos, Stored stored, Runnable received) {
    long before = underWay.isEmpty() ? 0 : underWay.getLast().arrivesNanos();
    underWay.add(new Change(Math.max(before, arrivesNanos), stored, received));
  }

  /** Stores the changes that have arrived by now. */
  void receive(long now) {
    while (isHere(now) && !underWay.isEmpty() && underWay.getFirst().arrivesNanos() <= now) {
      Change change = underWay.removeFirst();
      rows.put(change.stored().key(), change.stored());
      change.received().run();
    }
  }

  /** Cuts the standby off. It receives nothing until then. */
  void leaveUntil(long instant) {
    awayUntil = Math.max(awayUntil, instant);
  }

  boolean isHere(long now) {
    return now >= awayUntil;
  }

  /** Returns what has not arrived, which will not be sent again. */
  List<Stored> forgetUnderWay() {
    List<Stored> missing = underWay.stream().map(Change::stored).toList();
    underWay.clear();
    return missing;
  }

  /** Deletes an entry whose retention is over. */
  void forget(String key) {
    rows.remove(key);
  }

  Map<String, Stored> rows() {
    return new TreeMap<>(rows);
  }
}
