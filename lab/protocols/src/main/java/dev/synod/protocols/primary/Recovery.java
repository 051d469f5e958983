package dev.synod.protocols.primary;

import dev.synod.core.protocol.JournalRecord;
import java.util.ArrayList;
import java.util.List;

/** Restores a member's state from its journal, except the consensus store. */
final class Recovery {

  BaseBackup backup = BaseBackup.NONE;

  /** The entries after the backup. */
  final List<Entry> entries = new ArrayList<>();

  /** The number of earlier starts of the member. */
  long incarnation;

  long epoch;

  /**
   * Reads the journal of a member.
   *
   * @param firstEpoch the first epoch of the cluster
   */
  Recovery(List<JournalRecord> journal, long firstEpoch) {
    epoch = firstEpoch;
    for (JournalRecord record : journal) {
      if (record instanceof PrimaryRecord own) {
        add(own);
      }
    }
  }

  private void add(PrimaryRecord record) {
    switch (record) {
      case PrimaryRecord.Started(long number) -> incarnation = number;
      case PrimaryRecord.Entered(long later) -> epoch = later;
      case PrimaryRecord.Written(List<Entry> further) -> entries.addAll(further);
      case PrimaryRecord.Rewound(long from) ->
          entries.subList((int) (from - backup.index() - 1), entries.size()).clear();
      case PrimaryRecord.Restored(BaseBackup whole) -> {
        backup = whole;
        entries.clear();
      }
    }
  }
}
