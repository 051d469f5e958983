package dev.synod.protocols.raft;

import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Outbox;
import org.jspecify.annotations.Nullable;

/** The state that all parts of a server share (figure 3.1: the state of all servers). */
final class RaftState {

  final NodeId self;
  final RaftConfig config;
  final Outbox outbox;
  final RaftLog log;

  /** The clock at the start of this step. */
  long nowNanos;

  Role role = Role.FOLLOWER;
  private long term;
  private @Nullable NodeId votedFor;

  /** The leader of the current term, if known. */
  @Nullable NodeId leader;

  /** The clock when the node last heard from a leader of any term. */
  long heardNanos;

  long commit;

  RaftState(NodeId self, RaftConfig config, Outbox outbox, Recovery recovery) {
    this.self = self;
    this.config = config;
    this.outbox = outbox;
    this.log = new RaftLog(outbox, recovery.snapshot, recovery.entries);
    this.term = recovery.term;
    this.votedFor = recovery.votedFor;
    this.commit = recovery.snapshot.index();
  }

  long term() {
    return term;
  }

  @Nullable NodeId votedFor() {
    return votedFor;
  }

  boolean isLeader() {
    return role == Role.LEADER;
  }

  /** Enters a later term, with a vote or none yet. */
  void enterTerm(long newTerm, @Nullable NodeId vote) {
    term = newTerm;
    votedFor = vote;
    persistTermAndVote();
  }

  /** Votes in the current term. */
  void vote(NodeId candidate) {
    votedFor = candidate;
    persistTermAndVote();
  }

  private void persistTermAndVote() {
    outbox.append(termAndVote());
  }

  RaftRecord termAndVote() {
    return new RaftRecord.TermAndVote(term, votedFor);
  }

  /**
   * Whether the node heard from a leader within the last election timeout. Voting then would break
   * the lease that it supported, whatever terms it has seen since (sections 4.2.3 and 6.4.1).
   */
  boolean hasLiveLeader() {
    return isLeader() || nowNanos - heardNanos < config.electionNanos();
  }

  /** Whether the node is a voter. */
  boolean isVoter() {
    return log.configuration().isVoter(self);
  }

  /**
   * Whether the node may start an election: as a voter, or because possibly no other node can
   * commit the configuration that removes it. In that case it does not count its own vote (section
   * 4.2.2). A restarted node does not know what is committed, so each configuration from its commit
   * index on counts.
   */
  boolean mayCampaign() {
    return log.isVoterSince(commit, self);
  }

  /** Sets the election timer to one to two election timeouts, minus {@code elapsedNanos}. */
  void setElectionTimer(long elapsedNanos) {
    long least = config.electionNanos() - elapsedNanos;
    outbox.setTimer(RaftTimer.ELECTION, least, least + config.electionNanos());
  }
}
