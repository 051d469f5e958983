package dev.synod.protocols.primary;

import dev.synod.core.protocol.JournalRecord;
import java.util.List;

/** The records of a member's journal, except those of the consensus store. */
sealed interface PrimaryRecord extends JournalRecord {

  /** The member started. Makes the numbers of its requests unique. */
  record Started(long incarnation) implements PrimaryRecord {}

  /** The member rejects primaries of epochs before this one. */
  record Entered(long epoch) implements PrimaryRecord {}

  /** Entries that were appended to the log. */
  record Written(List<Entry> entries) implements PrimaryRecord {
    public Written {
      entries = List.copyOf(entries);
    }

    @Override
    public int bytes() {
      return 16 + Entry.BYTES * entries.size();
    }
  }

  /** All entries from this index on were removed, since the primary never had them. */
  record Rewound(long fromIndex) implements PrimaryRecord {}

  /** A backup that replaces the log up to its index. The first record of a checkpoint or write. */
  record Restored(BaseBackup backup) implements PrimaryRecord {
    @Override
    public int bytes() {
      return backup.bytes();
    }
  }
}
