package dev.synod.protocols.zab;

import dev.synod.core.protocol.NodeId;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Fast leader election: each peer votes for the best peer that it has heard of, until a quorum has
 * equal votes (Medeiros 2012, section 4). Safety does not depend on it: the next phase detects a
 * leader that lacks transactions.
 */
final class Election {

  private final PeerState state;
  private long round;
  private Vote vote;

  /** Whether a quorum has equal votes, and a better vote may still arrive. */
  private boolean settling;

  /** The votes of this round. */
  private final TreeMap<NodeId, Vote> votes = new TreeMap<>();

  /** The leaders of the peers that have one already. */
  private final TreeMap<NodeId, NodeId> followed = new TreeMap<>();

  Election(PeerState state) {
    this.state = state;
    vote = state.ownVote();
  }

  /**
   * Starts a round with a vote for itself.
   *
   * @return the leader, if it is certain already
   */
  @Nullable NodeId begin() {
    state.phase = Phase.ELECTION;
    state.leader = null;
    followed.clear();
    enter(round + 1, state.ownVote());
    scheduleTick();
    return agreed();
  }

  private void enter(long newRound, Vote first) {
    round = newRound;
    votes.clear();
    voteFor(first);
  }

  private void voteFor(Vote better) {
    vote = better;
    settling = false;
    state.outbox.cancelTimer(ZabTimer.DECIDE);
    if (state.config.isVoter(state.self)) {
      votes.put(state.self, vote);
    }
    tellAll();
  }

  private void tellAll() {
    for (NodeId member : state.members) {
      if (!member.equals(state.self)) {
        tell(member);
      }
    }
  }

  private void tell(NodeId member) {
    state.outbox.send(member, new ZabMessage.Notification(round, state.phase, vote));
  }

  /** Sends the own vote again, since votes may be lost. */
  void tick() {
    tellAll();
    scheduleTick();
  }

  private void scheduleTick() {
    state.outbox.setTimer(ZabTimer.TICK, state.config.heartbeatNanos());
  }

  /** Answers a peer that looks for a leader while this one has one. */
  void answer(NodeId from) {
    tell(from);
  }

  /** Whether the sender looks for a leader in a later round than any of this peer. */
  boolean isNews(ZabMessage.Notification notification) {
    return notification.phase() == Phase.ELECTION && notification.round() > round;
  }

  /**
   * Counts a vote.
   *
   * @return the leader, if it is certain now
   */
  @Nullable NodeId count(NodeId from, ZabMessage.Notification notification) {
    if (notification.phase() != Phase.ELECTION) {
      return follow(from, notification);
    }
    followed.remove(from);
    if (notification.round() < round) {
      tell(from);
      return null;
    }
    Vote theirs = notification.vote();
    if (notification.round() > round) {
      Vote own = state.ownVote();
      enter(notification.round(), mayLead(theirs) && theirs.isBetterThan(own) ? theirs : own);
    } else if (mayLead(theirs) && theirs.isBetterThan(vote)) {
      voteFor(theirs);
    }
    return support(from, theirs);
  }

  private @Nullable NodeId support(NodeId from, Vote theirs) {
    if (state.config.isVoter(from)) {
      votes.put(from, theirs);
    }
    return agreed();
  }

  private boolean mayLead(Vote candidate) {
    return state.config.isVoter(candidate.leader());
  }

  /** The sender has a leader. Follows it too if a quorum does, including the leader itself. */
  private @Nullable NodeId follow(NodeId from, ZabMessage.Notification notification) {
    NodeId leader = notification.vote().leader();
    if (state.config.isVoter(from)) {
      followed.put(from, leader);
    }
    int followers = 0;
    for (NodeId other : followed.values()) {
      followers += other.equals(leader) ? 1 : 0;
    }
    if (followers >= state.config.quorum() && leader.equals(followed.get(leader))) {
      round = notification.round();
      vote = notification.vote();
      return leader;
    }
    return notification.round() == round ? support(from, notification.vote()) : null;
  }

  /**
   * The leader, if a quorum has equal votes. While votes are missing, a better one may arrive for a
   * while.
   */
  private @Nullable NodeId agreed() {
    int supporters = supporters();
    if (supporters == state.config.voters().size()) {
      return vote.leader();
    }
    if (supporters >= state.config.quorum() && !settling) {
      settling = true;
      state.outbox.setTimer(ZabTimer.DECIDE, state.config.settleNanos());
    }
    return null;
  }

  /** No better vote has arrived for a while. */
  @Nullable NodeId decide() {
    settling = false;
    return supporters() >= state.config.quorum() ? vote.leader() : null;
  }

  private int supporters() {
    int supporters = 0;
    for (Vote other : votes.values()) {
      supporters += other.equals(vote) ? 1 : 0;
    }
    return supporters;
  }
}
