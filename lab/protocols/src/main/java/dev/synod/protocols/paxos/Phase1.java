package dev.synod.protocols.paxos;

import dev.synod.core.protocol.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Phase 1 of a ballot of this node, for all slots after the chosen ones. It continues while the
 * node leads: a new configuration has to promise the ballot before it votes.
 */
final class Phase1 {

  private static final long NO_WRITE = Long.MAX_VALUE;

  private final PaxosState state;
  private final List<NodeId> promised = new ArrayList<>();

  /** The accepted proposal with the highest ballot, for each slot. */
  private final TreeMap<Long, Proposal> found = new TreeMap<>();

  private Ballot ballot = Ballot.NONE;
  private @Nullable Ballot instead;
  private long lastFound;

  /** The write that contains the node's own promise. */
  private long ownWrite = NO_WRITE;

  Phase1(PaxosState state) {
    this.state = state;
  }

  Ballot ballot() {
    return ballot;
  }

  /**
   * Begins a ballot and asks all other voters for promises. The node itself promises last, when
   * that completes a quorum: until then it can return to a leader that is still alive.
   */
  void begin(@Nullable Ballot askedUnder) {
    ballot = state.nextBallot();
    instead = askedUnder;
    promised.clear();
    found.clear();
    lastFound = 0;
    ownWrite = NO_WRITE;
    state.outbox.announce(new PaxosMilestone.BallotBegun(ballot));
    ask();
  }

  /** Asks the voters that have not promised yet, in each configuration without a quorum. */
  void ask() {
    List<NodeId> asked = new ArrayList<>();
    for (ConfigurationSchedule.InForce inForce : state.configurations.since(state.chosen + 1)) {
      if (!covers(inForce.configuration())) {
        for (NodeId voter : inForce.configuration().voters()) {
          if (!promised.contains(voter) && !voter.equals(state.self) && !asked.contains(voter)) {
            asked.add(voter);
            state.outbox.send(voter, new PaxosMessage.Prepare(ballot, state.chosen, instead));
          }
        }
      }
    }
  }

  /** Counts a promise, and notes the accepted proposals in it. */
  void add(NodeId from, List<Proposal> accepted) {
    if (promised.contains(from)) {
      return;
    }
    promised.add(from);
    for (Proposal proposal : accepted) {
      if (proposal.slot() > state.chosen) {
        found.merge(
            proposal.slot(),
            proposal,
            (one, other) -> other.ballot().isAbove(one.ballot()) ? other : one);
        lastFound = Math.max(lastFound, proposal.slot());
      }
    }
  }

  /** Whether a quorum of the configuration has promised. */
  boolean covers(SlotConfiguration configuration) {
    return configuration.isQuorum(promised::contains);
  }

  /** The node promises its own ballot if only its promise is missing. */
  void promiseIfDecisive() {
    if (ownWrite == NO_WRITE
        && state
            .configuration()
            .isQuorum(voter -> voter.equals(state.self) || promised.contains(voter))) {
      promise();
    }
  }

  /** The node promises its own ballot. The promise counts when it is durable. */
  void promise() {
    if (ownWrite == NO_WRITE) {
      state.promise(ballot);
      ownWrite = state.outbox.writes();
    }
  }

  void flushed() {
    if (state.flushed >= ownWrite) {
      add(state.self, state.log.after(state.chosen));
    }
  }

  /** The last slot with an accepted proposal. */
  long lastFound() {
    return lastFound;
  }

  /** The value that must be proposed in a slot, returned once; null if the leader may choose. */
  @Nullable Proposal take(long slot) {
    return found.remove(slot);
  }
}
