package dev.synod.protocols.paxos;

import dev.synod.core.protocol.NodeId;
import java.util.Arrays;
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
    return voters.size() / 2 + 1;
  }

  boolean isQuorum(Predicate<NodeId> agrees) {
    int agreed = 0;
    for (NodeId voter : voters) {
      agreed += agrees.test(voter) ? 1 : 0;
    }
    return agreed >= quorum();
  }

  /** The greatest value that a quorum has reached, given the value of each voter. */
  long reached(ToLongFunction<NodeId> byVoter) {
    long[] values = new long[voters.size()];
    for (int i = 0; i < values.length; i++) {
      values[i] = byVoter.applyAsLong(voters.get(i));
    }
    Arrays.sort(values);
    return values[values.length - quorum()];
  }

  @Override
  public String toString() {
    return learners.isEmpty() ? voters.toString() : voters + " learners " + learners;
  }
}
