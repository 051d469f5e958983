package dev.synod.protocols.raft;

import dev.synod.core.protocol.JournalRecord;
import dev.synod.core.protocol.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The records of a node's journal. Together, in order, they give the node's durable state. */
sealed interface RaftRecord extends JournalRecord {

  /**
   * The node started. Makes the numbers of its read requests unique across restarts.
   *
   * @param number of the start, from 1
   */
  record Incarnation(long number) implements RaftRecord {}

  /** The current term, and the node's vote in it. One record, so that they are written together. */
  record TermAndVote(long term, @Nullable NodeId votedFor) implements RaftRecord {}

  /** Entries that were appended to the log. */
  record Appended(List<Entry> entries) implements RaftRecord {
    public Appended {
      entries = List.copyOf(entries);
    }

    @Override
    public int bytes() {
      return 16 + Entry.BYTES * entries.size();
    }
  }

  /** All entries from this index on were removed. */
  record Truncated(long fromIndex) implements RaftRecord {}

  /** A snapshot that replaces the log up to its index. The first record of a checkpoint. */
  record Snapshot(RaftSnapshot snapshot) implements RaftRecord {
    @Override
    public int bytes() {
      return snapshot.bytes();
    }
  }
}
