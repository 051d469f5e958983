package dev.synod.protocols.paxos;

import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Response;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Phase 2 of the ballot that this node leads: proposes values for consecutive slots, in batches and
 * without waiting for answers, and finds out which are chosen, in any order.
 */
final class Phase2 {

  /** The ticket of a value that no client waits for. */
  static final long NOBODY = -1;

  private static final int DOUBLINGS = 3;

  /** A value without a slot. */
  private record Queued(Proposal.Value value, long ticket) {}

  /** Proposals of one message. */
  private static final class Batch {
    private final PaxosMessage.Accept message;
    private final SlotConfiguration configuration;
    private final BitSet accepted = new BitSet();

    /** The leader's own write with these proposals. */
    private final long write;

    private long sentNanos;
    private int repeats;

    Batch(PaxosMessage.Accept message, SlotConfiguration configuration, long write, long nowNanos) {
      this.message = message;
      this.configuration = configuration;
      this.write = write;
      sentNanos = nowNanos;
    }

    long first() {
      return message.proposals().getFirst().slot();
    }

    long last() {
      return message.proposals().getLast().slot();
    }

    void acceptedBy(NodeId node) {
      int index = configuration.voters().indexOf(node);
      if (index >= 0) {
        accepted.set(index);
      }
    }

    boolean isChosen() {
      return accepted.cardinality() >= configuration.quorum();
    }
  }

  private final PaxosState state;
  private final Learner learner;
  private final Phase1 phase1;
  private final Peers peers;
  private final ArrayDeque<Queued> queue = new ArrayDeque<>();
  private final ArrayDeque<Batch> underWay = new ArrayDeque<>();
  private long next;

  /** The first slot of the last configuration that was ready to vote. */
  private long readyFrom;

  Phase2(PaxosState state, Learner learner, Phase1 phase1, Peers peers) {
    this.state = state;
    this.learner = learner;
    this.phase1 = phase1;
    this.peers = peers;
  }

  void begin() {
    next = state.chosen + 1;
    readyFrom = -1;
  }

  /** Stops proposing. Proposed values may still be chosen; queued ones will not. */
  void end(@Nullable NodeId leader) {
    underWay.clear();
    for (Queued queued : queue) {
      if (queued.ticket != NOBODY) {
        state.outbox.reply(queued.ticket, new Response.NotLeader(leader));
      }
    }
    queue.clear();
  }

  boolean isIdle() {
    return underWay.isEmpty();
  }

  int queued() {
    return queue.size();
  }

  void enqueue(Proposal.Value value, long ticket) {
    queue.add(new Queued(value, ticket));
  }

  /** Skips slots that a snapshot has brought. */
  void skipChosen() {
    next = Math.max(next, state.chosen + 1);
  }

  /** Proposes as much as is allowed now. */
  void advance() {
    while (underWay.size() < state.config.batching().pipeline()) {
      ConfigurationSchedule.InForce inForce = state.configurations.at(next);
      List<Proposal> proposals = nextProposals(inForce);
      if (proposals.isEmpty()) {
        return;
      }
      state.log.accept(proposals, state.chosen);
      PaxosMessage.Accept message =
          new PaxosMessage.Accept(phase1.ballot(), proposals, state.chosen);
      underWay.add(
          new Batch(message, inForce.configuration(), state.outbox.writes(), state.nowNanos));
      peers.broadcast(message);
    }
  }

  private List<Proposal> nextProposals(ConfigurationSchedule.InForce inForce) {
    long window = state.chosen + state.config.windowSlots();
    if (next > window || !isNeeded() || !isReady(inForce)) {
      return List.of();
    }
    long limit =
        state.configurations.lastLike(
            inForce, Math.min(window, next + state.config.batching().size() - 1));
    List<Proposal> proposals = new ArrayList<>();
    while (next <= limit && isNeeded()) {
      proposals.add(new Proposal(next, phase1.ballot(), nextValue()));
      next++;
    }
    return proposals;
  }

  /**
   * Whether there is something to propose: values that earlier ballots may have chosen, client
   * commands, and no-ops until the last configuration has chosen a slot.
   */
  private boolean isNeeded() {
    return next <= phase1.lastFound()
        || !queue.isEmpty()
        || next <= state.configurations.last().from();
  }

  private Proposal.Value nextValue() {
    if (next <= phase1.lastFound()) {
      Proposal found = phase1.take(next);
      if (found != null) {
        return found.value();
      }
      state.outbox.announce(new PaxosMilestone.HoleFilled(next));
      return Proposal.Noop.NOOP;
    }
    Queued first = queue.poll();
    if (first == null) {
      return Proposal.Noop.NOOP;
    }
    if (first.ticket != NOBODY) {
      learner.await(next, first.ticket);
    }
    return first.value;
  }

  /**
   * Whether a configuration may vote: a quorum of it has promised the ballot and has all earlier
   * chosen values on disk, so that the previous voters are not needed any more.
   */
  private boolean isReady(ConfigurationSchedule.InForce inForce) {
    if (inForce.from() != readyFrom
        && phase1.covers(inForce.configuration())
        && (inForce.from() <= state.chosen
            || peers.isStable(inForce.configuration(), inForce.from() - 1, learner.stable()))) {
      readyFrom = inForce.from();
    }
    return inForce.from() == readyFrom;
  }

  /** A member has accepted the proposals that start with this slot. */
  void accepted(NodeId from, long first) {
    for (Batch batch : underWay) {
      if (batch.first() == first) {
        batch.acceptedBy(from);
        return;
      }
    }
  }

  /** The leader counts its own durable proposals as accepted. */
  void flushed() {
    for (Batch batch : underWay) {
      if (batch.write > state.flushed) {
        return;
      }
      batch.acceptedBy(state.self);
    }
  }

  /** Finds the chosen slots, without gaps. Returns whether there are new ones. */
  boolean choose() {
    Batch first = underWay.peekFirst();
    boolean more = false;
    while (first != null && first.isChosen()) {
      state.chosen = first.last();
      more = true;
      underWay.removeFirst();
      first = underWay.peekFirst();
    }
    return more;
  }

  /** Repeats proposals without an answer, at growing intervals. */
  void repeat() {
    for (Batch batch : underWay) {
      long patience = state.config.heartbeatNanos() << Math.min(batch.repeats, DOUBLINGS);
      if (!batch.isChosen() && state.nowNanos - batch.sentNanos >= patience) {
        batch.sentNanos = state.nowNanos;
        batch.repeats++;
        List<NodeId> voters = batch.configuration.voters();
        for (int i = 0; i < voters.size(); i++) {
          if (!batch.accepted.get(i) && !voters.get(i).equals(state.self)) {
            state.outbox.send(voters.get(i), batch.message);
          }
        }
      }
    }
  }
}
