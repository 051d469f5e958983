package dev.synod.protocols.zab;

import dev.synod.core.protocol.JournalRecord;
import dev.synod.core.protocol.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The records of a peer's journal. Together, in order, they give the peer's durable state. */
sealed interface ZabRecord extends JournalRecord {

  /**
   * The peer started. Makes the numbers of its requests unique across restarts.
   *
   * @param number of the start, from 1
   */
  record Incarnation(long number) implements ZabRecord {}

  /** The peer accepted this epoch of this leader, and rejects earlier ones. */
  record AcceptedEpoch(long epoch, @Nullable NodeId leader) implements ZabRecord {}

  /** The history contains the initial history of this epoch. */
  record CurrentEpoch(long epoch) implements ZabRecord {}

  /** Transactions that were appended to the history. */
  record Appended(List<Transaction> transactions) implements ZabRecord {
    public Appended {
      transactions = List.copyOf(transactions);
    }

    @Override
    public int bytes() {
      return 16 + Transaction.BYTES * transactions.size();
    }
  }

  /**
   * The peer replaced the end of its history, and entered an epoch with that. One record, so that a
   * crash cannot separate the two.
   */
  record Adopted(long epoch, long last, List<Transaction> transactions) implements ZabRecord {
    public Adopted {
      transactions = List.copyOf(transactions);
    }

    @Override
    public int bytes() {
      return 32 + Transaction.BYTES * transactions.size();
    }
  }

  /** A snapshot that replaces the history up to its zxid. The first record of a checkpoint. */
  record Snapshot(ZabSnapshot snapshot) implements ZabRecord {
    @Override
    public int bytes() {
      return snapshot.bytes();
    }
  }
}
