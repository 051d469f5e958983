package dev.synod.protocols.pbft;

import dev.synod.core.protocol.Message;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Promise;
import java.util.List;

/** The messages between members, named as in the paper. */
sealed interface PbftMessage extends Message {

  int BYTES_EACH = 64;

  /** A signed message, which members can forward as a proof. */
  sealed interface Signed extends PbftMessage, Promise {

    /** The sender's signature. */
    Signature signature();

    /** The sender. */
    default NodeId replica() {
      return signature().replica();
    }
  }

  /** A backup relays client requests to the primary. */
  record Relay(List<ClientRequest> requests) implements PbftMessage {
    public Relay {
      requests = List.copyOf(requests);
    }

    @Override
    public int bytes() {
      return BYTES_EACH * (1 + requests.size());
    }
  }

  /** The primary assigns a sequence number to a batch of requests. */
  record PrePrepare(long view, long sequence, Digest digest, Signature signature)
      implements Signed {

    /** The requests of the batch. In the paper they are sent beside the digest. */
    List<ClientRequest> requests() {
      return digest.requests();
    }

    @Override
    public int bytes() {
      return BYTES_EACH * (1 + requests().size());
    }

    @Override
    public int writes() {
      return requests().size();
    }
  }

  /** A backup agrees to the sequence number. */
  record Prepare(long view, long sequence, Digest digest, Signature signature) implements Signed {}

  /** A member durably has a prepared certificate. */
  record Commit(long view, long sequence, Digest digest, Signature signature) implements Signed {}

  /** A member has executed all batches up to this number, and stored the resulting state. */
  record Checkpoint(long sequence, long digest, Signature signature) implements Signed {}

  /**
   * A member has left all earlier views.
   *
   * @param view the next one
   * @param stable the sequence number of its last stable checkpoint
   * @param proof of that checkpoint; empty for 0
   * @param prepared certificates for all batches that it prepared above the checkpoint
   */
  record ViewChange(
      long view,
      long stable,
      List<Checkpoint> proof,
      List<PreparedCertificate> prepared,
      Signature signature)
      implements Signed {
    public ViewChange {
      proof = List.copyOf(proof);
      prepared = List.copyOf(prepared);
    }

    @Override
    public int bytes() {
      int bytes = BYTES_EACH * (1 + proof.size());
      for (PreparedCertificate certificate : prepared) {
        bytes += certificate.prePrepare().bytes() + BYTES_EACH * certificate.prepares().size();
      }
      return bytes;
    }
  }

  /**
   * The primary starts its view.
   *
   * @param viewChanges of a quorum, which justify the rest
   * @param prePrepares for all numbers that may have been committed before
   */
  record NewView(
      long view, List<ViewChange> viewChanges, List<PrePrepare> prePrepares, Signature signature)
      implements Signed {
    public NewView {
      viewChanges = List.copyOf(viewChanges);
      prePrepares = List.copyOf(prePrepares);
    }

    /** The latest stable checkpoint in the view changes. */
    long stable() {
      return viewChanges.stream().mapToLong(ViewChange::stable).max().orElse(0);
    }

    @Override
    public int bytes() {
      return BYTES_EACH
          + viewChanges.stream().mapToInt(ViewChange::bytes).sum()
          + prePrepares.stream().mapToInt(PrePrepare::bytes).sum();
    }
  }

  /**
   * The progress of a member, so that others can send what it lacks.
   *
   * @param executed the sequence number up to which it lacks nothing
   * @param stalled whether it has made no progress since its last tick
   * @param proof of its last stable checkpoint
   */
  record Status(long view, long executed, boolean stalled, List<Checkpoint> proof)
      implements PbftMessage {
    public Status {
      proof = List.copyOf(proof);
    }

    @Override
    public int bytes() {
      return BYTES_EACH * (1 + proof.size());
    }
  }

  /** Requests the state at any stable checkpoint after what the sender has executed. */
  record Fetch(long executed) implements PbftMessage {}

  /** The state at a stable checkpoint, with its proof. */
  record State(List<Checkpoint> proof, PbftSnapshot snapshot) implements PbftMessage {
    public State {
      proof = List.copyOf(proof);
    }

    @Override
    public int bytes() {
      return BYTES_EACH * proof.size() + snapshot.bytes();
    }
  }
}
