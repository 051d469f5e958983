package dev.synod.protocols.paxos;

import dev.synod.core.protocol.Message;
import dev.synod.core.protocol.Promise;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The messages between nodes. Those that rely on earlier writes are {@link Promise promises}. All
 * others remain true after a crash; each says why.
 */
sealed interface PaxosMessage extends Message {

  /** The ballot of the message. */
  Ballot ballot();

  /**
   * Phase 1a, for all slots at once: asks the receiver to accept nothing below this ballot, and to
   * send what it has accepted. A promise: the sender never begins this ballot again, also after a
   * crash.
   *
   * @param after the sender knows the chosen values up to this slot
   * @param instead the ballot of a leader that asked for this one, so that its lease does not
   *     forbid promises, but that of any later leader does; null if none asked
   */
  record Prepare(Ballot ballot, long after, @Nullable Ballot instead)
      implements PaxosMessage, Promise {}

  /**
   * Phase 1b: the sender accepts nothing below this ballot.
   *
   * @param accepted the proposal that the sender has accepted in each slot after the requested one,
   *     or after the snapshot
   * @param snapshot if the sender has compacted some of these slots, otherwise null
   */
  record Promised(Ballot ballot, List<Proposal> accepted, @Nullable PaxosSnapshot snapshot)
      implements PaxosMessage, Promise {
    public Promised {
      accepted = List.copyOf(accepted);
    }

    @Override
    public int bytes() {
      return 32 + Proposal.BYTES * accepted.size() + (snapshot == null ? 0 : snapshot.bytes());
    }
  }

  /**
   * Phase 2a: proposals to accept. No promise: the leader counts itself only when they are on its
   * own disk.
   *
   * @param proposals for consecutive slots, all with this ballot
   * @param chosen all slots up to this one are chosen
   */
  record Accept(Ballot ballot, List<Proposal> proposals, long chosen) implements PaxosMessage {
    public Accept {
      proposals = List.copyOf(proposals);
    }

    @Override
    public int bytes() {
      return 48 + Proposal.BYTES * proposals.size();
    }

    @Override
    public int writes() {
      int writes = 0;
      for (Proposal proposal : proposals) {
        writes += proposal.isOperation() ? 1 : 0;
      }
      return writes;
    }
  }

  /**
   * Phase 2b: the sender has accepted the proposals.
   *
   * @param first their first slot
   */
  record Accepted(Ballot ballot, long first) implements PaxosMessage, Promise {}

  /**
   * The sender has promised a higher ballot, which is this one. No promise: if a crash undoes it,
   * only time is lost.
   */
  record Preempted(Ballot ballot) implements PaxosMessage {}

  /**
   * A heartbeat of the leader. No promise.
   *
   * @param chosen as in Accept
   * @param round numbers the heartbeats of a ballot; the answer to an earlier one does not confirm
   *     a later read
   * @param sentNanos the leader's clock at the sending, for the leader only
   */
  record Heartbeat(Ballot ballot, long chosen, long round, long sentNanos)
      implements PaxosMessage {}

  /**
   * Answers a heartbeat: the receiver leads, as far as the sender knows. No promise: the sender's
   * promises that others know of were durable already. It promises no other ballot for an election
   * timeout, also after a crash, since a restarted node waits that long.
   *
   * @param stable the slot of the last snapshot on the sender's disk
   */
  record HeartbeatReply(Ballot ballot, long round, long sentNanos, long stable)
      implements PaxosMessage {}

  /**
   * Asks for the chosen values of some slots, which the leader proposes again. No promise.
   *
   * @param first the first of them
   */
  record Learn(Ballot ballot, long first) implements PaxosMessage {}

  /**
   * A snapshot that replaces all slots up to its own. No promise: they are chosen.
   *
   * @param chosen as in Accept
   */
  record InstallSnapshot(Ballot ballot, PaxosSnapshot snapshot, long chosen)
      implements PaxosMessage {
    @Override
    public int bytes() {
      return 32 + snapshot.bytes();
    }
  }

  /** Asks the receiver to lead. No promise. */
  record TakeOver(Ballot ballot) implements PaxosMessage {}
}
