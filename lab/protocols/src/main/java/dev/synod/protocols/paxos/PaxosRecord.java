package dev.synod.protocols.paxos;

import dev.synod.core.protocol.JournalRecord;
import java.util.List;

/**
 * The records of a node's journal: the notes in the back of a legislator's ledger ("The Part-Time
 * Parliament", section 2.3), and snapshots.
 */
sealed interface PaxosRecord extends JournalRecord {

  /** The node began this ballot ({@code lastTried}). */
  record Tried(Ballot ballot) implements PaxosRecord {}

  /** The node accepts nothing below this ballot ({@code nextBal}). */
  record Promised(Ballot ballot) implements PaxosRecord {}

  /**
   * The node accepted these proposals; in each slot the last one counts ({@code prevVote}).
   *
   * @param chosen the accepted proposals up to this slot were known to be chosen
   */
  record Accepted(List<Proposal> proposals, long chosen) implements PaxosRecord {
    public Accepted {
      proposals = List.copyOf(proposals);
    }

    @Override
    public int bytes() {
      return 16 + Proposal.BYTES * proposals.size();
    }
  }

  /** A snapshot that replaces the slots up to its own. The first record of a checkpoint. */
  record Snapshot(PaxosSnapshot snapshot) implements PaxosRecord {
    @Override
    public int bytes() {
      return snapshot.bytes();
    }
  }
}
