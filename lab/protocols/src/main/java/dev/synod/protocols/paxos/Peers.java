package dev.synod.protocols.paxos;

import dev.synod.core.protocol.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The leader's view of the other members. */
final class Peers {

  private final PaxosState state;
  private List<Peer> others = List.of();
  private Ballot ballot = Ballot.NONE;

  /** A configuration that will be proposed once a quorum of it answers. */
  private @Nullable SlotConfiguration invited;

  private long round;

  Peers(PaxosState state) {
    this.state = state;
  }

  void begin(Ballot led) {
    ballot = led;
    others = List.of();
    invited = null;
    round = 0;
  }

  /** Starts to track the members of a proposed configuration; null to stop. */
  void invite(@Nullable SlotConfiguration configuration) {
    invited = configuration;
    followConfigurations();
  }

  /** Whether a quorum of a configuration has answered recently. */
  boolean isAnswering(SlotConfiguration configuration) {
    long since = state.nowNanos - state.config.electionNanos();
    return configuration.isQuorum(voter -> {
      Peer peer = peer(voter);
      return (peer == null ? ownOr(voter, state.nowNanos) : peer.ackedSentNanos) > since;
    });
  }

  /**
   * Tracks the members of each configuration that still has slots to choose, and of the one before
   * it. A removed member gets a last heartbeat.
   */
  void followConfigurations() {
    TreeSet<NodeId> members = new TreeSet<>();
    for (ConfigurationSchedule.InForce inForce : state.configurations.since(state.chosen)) {
      members.addAll(inForce.configuration().voters());
      members.addAll(inForce.configuration().learners());
    }
    if (invited != null) {
      members.addAll(invited.voters());
    }
    members.remove(state.self);
    List<Peer> known = others;
    others = new ArrayList<>(members.size());
    for (NodeId member : members) {
      Peer before = find(known, member);
      others.add(before == null ? new Peer(member) : before);
    }
    for (Peer peer : known) {
      if (!members.contains(peer.node)) {
        state.outbox.send(peer.node, heartbeatOf(round));
      }
    }
  }

  private static @Nullable Peer find(List<Peer> peers, NodeId node) {
    for (int i = 0; i < peers.size(); i++) {
      if (peers.get(i).node.number() == node.number()) {
        return peers.get(i);
      }
    }
    return null;
  }

  @Nullable Peer peer(NodeId node) {
    return find(others, node);
  }

  void broadcast(PaxosMessage message) {
    for (int i = 0; i < others.size(); i++) {
      state.outbox.send(others.get(i).node, message);
    }
  }

  /**
   * Sends a heartbeat to all members.
   *
   * @return the number of the round
   */
  long heartbeat() {
    round++;
    broadcast(heartbeatOf(round));
    return round;
  }

  /** Tells a node that this one leads. It may not know that it is no member any more. */
  void greet(NodeId node) {
    state.outbox.send(node, heartbeatOf(round));
  }

  private PaxosMessage heartbeatOf(long number) {
    return new PaxosMessage.Heartbeat(ballot, state.chosen, number, state.nowNanos);
  }

  /** The latest round of heartbeats that a quorum answered. */
  long agreedRound() {
    return state
        .configuration()
        .reached(voter -> {
          Peer peer = peer(voter);
          return peer == null ? ownOr(voter, round) : peer.ackedRound;
        });
  }

  /** The leader's clock when that round was sent. */
  long quorumHeardNanos() {
    return state
        .configuration()
        .reached(voter -> {
          Peer peer = peer(voter);
          return peer == null ? ownOr(voter, state.nowNanos) : peer.ackedSentNanos;
        });
  }

  private long ownOr(NodeId voter, long own) {
    return voter.equals(state.self) ? own : Long.MIN_VALUE / 2;
  }

  /** Whether a quorum durably knows the chosen values up to a slot. */
  boolean isStable(SlotConfiguration configuration, long slot, long ownStable) {
    return configuration.isQuorum(voter -> {
      Peer peer = peer(voter);
      return (peer == null ? ownOr(voter, ownStable) : peer.stable) >= slot;
    });
  }

  /** Whether a quorum has answered since the last call. */
  boolean checkQuorum() {
    boolean alive =
        state
            .configuration()
            .isQuorum(voter -> {
              Peer peer = peer(voter);
              return peer == null ? voter.equals(state.self) : peer.active;
            });
    for (Peer peer : others) {
      peer.active = false;
    }
    return alive;
  }

  /** The voter that answered last, as the next leader. */
  @Nullable NodeId successor() {
    Peer latest = null;
    for (Peer peer : others) {
      boolean later = latest == null || peer.ackedSentNanos > latest.ackedSentNanos;
      if (later && state.configuration().isVoter(peer.node)) {
        latest = peer;
      }
    }
    return latest == null ? null : latest.node;
  }
}
