package dev.synod.protocols.multileader;

import dev.synod.core.protocol.JournalRecord;
import dev.synod.time.vector.VectorClock;
import java.util.List;

/** The records of a member's journal. */
sealed interface MultiLeaderRecord extends JournalRecord {

  /**
   * The member started.
   *
   * @param start the number of the start, from 1
   */
  record Started(long start) implements MultiLeaderRecord {}

  /** An update. All earlier ones that it depends on are in the journal. */
  record Happened(Update update) implements MultiLeaderRecord {}

  /**
   * The states of another member, or of this one at a checkpoint. One record, so that no update
   * lacks its dependencies.
   */
  record Learnt(List<Entry> entries, VectorClock known) implements MultiLeaderRecord {
    public Learnt {
      entries = List.copyOf(entries);
    }

    @Override
    public int bytes() {
      return MultiLeaderMessage.BYTES_EACH * (1 + entries.size());
    }
  }
}
