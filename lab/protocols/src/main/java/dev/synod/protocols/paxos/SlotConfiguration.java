package dev.synod.protocols.paxos;

import dev.synod.core.protocol.NodeId;
import dev.synod.protocols.replication.Majority;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * The members of the cluster.
 *
 * @param voters the acceptors, ascending
 * @param learners members that do not vote, ascending
 */
public record SlotConfiguration(List<NodeId> voters, List<NodeId> learners) {

  /** Sorts the members. */
  public SlotConfiguration {
    voters = List.copyOf(new TreeSet<>(voters));
    learners = List.copyOf(new TreeSet<>(learners));
  }

  boolean isVoter(NodeId node) {
    return voters.contains(node);
  }

  boolean isMember(NodeId node) {
    return isVoter(node) || learners.contains(node);
  }

  /** The size of a quorum. Any two quorums intersect. */
  int quorum() {
    return Majority.size(voters.size());
  }

  boolean isQuorum(Predicate<NodeId> agrees) {
    return Majority.agrees(voters, agrees);
  }

  /** The greatest value that a quorum has reached, given the value of each voter. */
  long reached(ToLongFunction<NodeId> byVoter) {
    return Majority.reached(voters, byVoter);
  }

  @Override
  public String toString() {
    return learners.isEmpty() ? voters.toString() : voters + " learners " + learners;
  }
}
