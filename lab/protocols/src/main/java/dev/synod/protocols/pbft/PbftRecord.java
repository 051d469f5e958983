package dev.synod.protocols.pbft;

import dev.synod.core.protocol.JournalRecord;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The records of a member's journal. */
sealed interface PbftRecord extends JournalRecord {

  /**
   * The member left all views before this one.
   *
   * @param begun the new view message; null if the view has not started
   */
  record View(long view, PbftMessage.@Nullable NewView begun) implements PbftRecord {
    @Override
    public int bytes() {
      return begun == null ? PbftMessage.BYTES_EACH : begun.bytes();
    }
  }

  /** The member accepted a pre-prepare, and accepts no other for its view and number. */
  record Accepted(PbftMessage.PrePrepare prePrepare) implements PbftRecord {
    @Override
    public int bytes() {
      return prePrepare.bytes();
    }
  }

  /** The member has a prepared certificate. */
  record Certified(PreparedCertificate prepared) implements PbftRecord {
    @Override
    public int bytes() {
      return PbftMessage.BYTES_EACH * prepared.prepares().size();
    }
  }

  /** The state at a checkpoint. */
  record Saved(PbftSnapshot snapshot) implements PbftRecord {
    @Override
    public int bytes() {
      return snapshot.bytes();
    }
  }

  /** The checkpoint is stable. */
  record Stable(List<PbftMessage.Checkpoint> proof) implements PbftRecord {
    public Stable {
      proof = List.copyOf(proof);
    }

    @Override
    public int bytes() {
      return PbftMessage.BYTES_EACH * proof.size();
    }
  }
}
