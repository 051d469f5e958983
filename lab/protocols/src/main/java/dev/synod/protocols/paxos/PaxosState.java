package dev.synod.protocols.paxos;

import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Outbox;
import org.jspecify.annotations.Nullable;

/** The state that all parts of a node share. */
final class PaxosState {

  final NodeId self;
  final PaxosConfig config;
  final Outbox outbox;
  final AcceptedLog log;
  ConfigurationSchedule configurations;

  /** The clock at the start of this step. */
  long nowNanos;

  /** The number of durable writes. */
  long flushed;

  Role role = Role.FOLLOWER;
  private Ballot tried;
  private Ballot promised;

  /** The highest known ballot. */
  private Ballot heardOf;

  /** The last known leader, which clients are sent to. */
  @Nullable NodeId leader;

  /** The clock when the node last heard from a leader. */
  long heardNanos;

  /** That leader's ballot. After a start it is unknown. */
  private Ballot heardUnder = Ballot.ABOVE_ALL;

  /** All slots up to this one are chosen, and this node has their values. */
  long chosen;

  PaxosState(NodeId self, PaxosConfig config, Outbox outbox, Recovery recovery) {
    this.self = self;
    this.config = config;
    this.outbox = outbox;
    log = new AcceptedLog(outbox, recovery.snapshot.slot(), recovery.accepted);
    configurations = new ConfigurationSchedule(recovery.snapshot.configurations());
    tried = recovery.tried;
    promised = recovery.promised;
    heardOf = promised;
    chosen = recovery.chosen;
  }

  /** The node accepts nothing below this ballot. */
  Ballot promised() {
    return promised;
  }

  void promise(Ballot ballot) {
    promised = ballot;
    outbox.append(new PaxosRecord.Promised(ballot));
  }

  void heardOf(Ballot ballot) {
    if (ballot.isAbove(heardOf)) {
      heardOf = ballot;
    }
  }

  /** A new ballot of this node, above all known ones. */
  Ballot nextBallot() {
    long round = Math.max(Math.max(promised.round(), heardOf.round()), tried.round()) + 1;
    tried = new Ballot(round, self);
    outbox.append(new PaxosRecord.Tried(tried));
    return tried;
  }

  Ballot tried() {
    return tried;
  }

  boolean isLeader() {
    return role == Role.LEADER;
  }

  /**
   * Whether the node heard from a leader within the last election timeout. Promising another node's
   * ballot then would break the lease that it supported.
   */
  boolean hasLiveLeader() {
    return isLeader() || nowNanos - heardNanos < config.electionNanos();
  }

  /** Whether this node may have supported a lease that still lasts. */
  boolean isBoundByLease() {
    return config.leaseReads() && hasLiveLeader();
  }

  /** The node heard from a leader. */
  void heard(Ballot ballot) {
    heardNanos = nowNanos;
    heardUnder = ballot;
  }

  /** Whether the last leader, or a later one, asked for the new ballot. */
  boolean isReplaced(@Nullable Ballot instead) {
    return instead != null && !heardUnder.isAbove(instead);
  }

  /** The configuration of the next slot. */
  SlotConfiguration configuration() {
    return configurations.at(chosen + 1).configuration();
  }

  /**
   * Whether the node may begin ballots. When a leader fails, possibly only some members of a new
   * configuration know of it, so the old voters may begin ballots until the new configuration has
   * chosen a slot. A restarted node does not know what is chosen, so its accepted configurations
   * count.
   */
  boolean mayCampaign() {
    if (configurations.isVoterSince(chosen, self)) {
      return true;
    }
    for (Proposal proposal : log.after(Math.max(chosen, log.base()))) {
      if (proposal.value() instanceof Proposal.Configure(SlotConfiguration next)
          && next.isVoter(self)) {
        return true;
      }
    }
    return false;
  }

  /** Sets the election timer to one to two election timeouts, minus {@code elapsedNanos}. */
  void setElectionTimer(long elapsedNanos) {
    long least = config.electionNanos() - elapsedNanos;
    outbox.setTimer(PaxosTimer.ELECTION, least, least + config.electionNanos());
  }
}
