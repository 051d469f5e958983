package dev.synod.protocols.replication;

import dev.synod.core.protocol.Family;

/**
 * When a node replaces the applied part of its log by a snapshot.
 *
 * @param every the number of applied entries between snapshots, from 1. Too few: copying; too many:
 *     memory, and slow restarts.
 * @param retained how many entries before the snapshot stay in memory, from 0, so that a node
 *     slightly behind needs no snapshot
 */
public record Compaction(int every, int retained) {

  /** Every 10,000 entries, and 1,000 stay. */
  public static final Compaction USUAL = new Compaction(10_000, 1_000);

  public Compaction {
    ConfigChecks.atLeast("compaction", every, 1);
    ConfigChecks.atLeast("retained", retained, 0);
  }

  /** The options with these names. */
  public static Compaction chosen(
      Family.Choices choices, String every, String retained, Compaction usual) {
    return new Compaction(
        (int) choices.between(every, 4, 128, usual.every),
        (int) choices.between(retained, 0, 64, usual.retained));
  }
}
