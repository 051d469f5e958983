package dev.synod.protocols.paxos;

import dev.synod.core.protocol.NodeId;

/** A node's reactions to the messages of its leader, as an acceptor and learner. */
final class PaxosFollower {

  /** A node that is further behind gets a snapshot before it accepts proposals. */
  private static final long MOST_AHEAD = 1 << 16;

  private static final int DOUBLINGS = 3;

  private final PaxosState state;
  private final Learner learner;

  /** The last chosen slot at the previous heartbeat. */
  private long chosenBefore;

  /** The slot that was last requested, and the number of unanswered requests. */
  private long askedFor;

  private int repeats;

  /** The number of heartbeats since then. Unlike a clock, they do not stand still. */
  private int heartbeats;

  PaxosFollower(PaxosState state, Learner learner) {
    this.state = state;
    this.learner = learner;
  }

  void accept(NodeId from, PaxosMessage.Accept message) {
    long first = message.proposals().getFirst().slot();
    if (first <= state.chosen + MOST_AHEAD) {
      state.log.accept(message.proposals(), state.chosen);
      state.outbox.send(from, new PaxosMessage.Accepted(message.ballot(), first));
    }
    learn(from, message.ballot(), message.chosen());
  }

  void heartbeat(NodeId from, PaxosMessage.Heartbeat message) {
    state.outbox.send(
        from,
        new PaxosMessage.HeartbeatReply(
            message.ballot(), message.round(), message.sentNanos(), learner.stable()));
    learn(from, message.ballot(), message.chosen());
    if (state.chosen < message.chosen() && state.chosen == chosenBefore) {
      askAgain(from, message.ballot());
    }
    chosenBefore = state.chosen;
  }

  void install(NodeId from, PaxosMessage.InstallSnapshot message) {
    if (message.snapshot().slot() > state.chosen) {
      learner.install(message.snapshot());
    }
    learn(from, message.ballot(), message.chosen());
  }

  /**
   * Learns the chosen slots from the leader, as far as this node accepted them under the leader's
   * ballot: earlier proposals may have other values. Requests more if an answer was not enough.
   */
  private void learn(NodeId from, Ballot ballot, long chosen) {
    long known = state.chosen;
    while (known < chosen) {
      Proposal proposal = state.log.at(known + 1);
      if (proposal == null || !proposal.ballot().is(ballot)) {
        break;
      }
      known++;
    }
    if (known > state.chosen) {
      state.chosen = known;
      learner.applyChosen();
    }
    if (askedFor != 0 && state.chosen >= askedFor) {
      askedFor = 0;
      repeats = 0;
      if (state.chosen < chosen) {
        ask(from, ballot);
      }
    }
  }

  private void askAgain(NodeId from, Ballot ballot) {
    heartbeats++;
    if (askedFor == 0 || heartbeats >= 1 << Math.min(repeats, DOUBLINGS)) {
      repeats++;
      ask(from, ballot);
    }
  }

  private void ask(NodeId from, Ballot ballot) {
    askedFor = state.chosen + 1;
    heartbeats = 0;
    state.outbox.send(from, new PaxosMessage.Learn(ballot, askedFor));
  }
}
