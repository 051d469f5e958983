package dev.synod.protocols.zab;

import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Outbox;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The state that all parts of a peer share. */
final class PeerState {

  final NodeId self;
  final ZabConfig config;
  final Outbox outbox;
  final History history;

  /** Voters and observers. */
  final List<NodeId> members;

  /** The number of the peer's start. */
  final long incarnation;

  /** The clock at the start of this step. */
  long nowNanos;

  Phase phase = Phase.ELECTION;

  /** The elected leader; null during an election. */
  @Nullable NodeId leader;

  private long acceptedEpoch;
  private @Nullable NodeId acceptedLeader;
  private long currentEpoch;

  PeerState(NodeId self, ZabConfig config, Outbox outbox, Recovery recovery) {
    this.self = self;
    this.config = config;
    this.outbox = outbox;
    history = new History(outbox, recovery.snapshot.zxid(), recovery.transactions);
    members = config.members();
    incarnation = recovery.incarnation + 1;
    acceptedEpoch = recovery.acceptedEpoch;
    acceptedLeader = recovery.acceptedLeader;
    currentEpoch = recovery.currentEpoch;
  }

  boolean leads() {
    return self.equals(leader);
  }

  /** Whether the peer serves clients. */
  boolean serves() {
    return phase == Phase.BROADCAST;
  }

  /** The last epoch that the peer accepted from a leader: f.p in the paper. */
  long acceptedEpoch() {
    return acceptedEpoch;
  }

  /** The last epoch whose initial history the peer has: f.a in the paper. */
  long currentEpoch() {
    return currentEpoch;
  }

  /** Accepts an epoch, and rejects earlier ones from now on. */
  void accept(long epoch, NodeId from) {
    acceptedEpoch = epoch;
    acceptedLeader = from;
    outbox.append(new ZabRecord.AcceptedEpoch(epoch, from));
  }

  /** Whether the peer accepted its epoch from this leader. */
  boolean isPledgedTo(NodeId other) {
    return other.equals(acceptedLeader);
  }

  /** Enters an epoch as its leader, with the peer's own history. */
  void enter(long epoch) {
    currentEpoch = epoch;
    outbox.append(new ZabRecord.CurrentEpoch(epoch));
  }

  /** Enters an epoch with the history of its leader, in one write. */
  void adopt(long epoch, long last, List<Transaction> transactions) {
    currentEpoch = epoch;
    history.adopt(epoch, last, transactions);
  }

  /** Enters an epoch. A checkpoint follows. */
  void enterByCheckpoint(long epoch) {
    currentEpoch = epoch;
  }

  /** A vote for this peer. */
  Vote ownVote() {
    return new Vote(self, currentEpoch, history.last());
  }

  /** The leader of the accepted epoch. */
  @Nullable NodeId acceptedLeader() {
    return acceptedLeader;
  }
}
