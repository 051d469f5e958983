package dev.synod.protocols.raft;

import dev.synod.core.protocol.NodeId;
import dev.synod.protocols.replication.Majority;
import java.util.List;
import java.util.TreeSet;
import java.util.function.ToLongFunction;

/**
 * The members of the cluster. During a change of voters the configuration is joint: every decision
 * needs a quorum of the old voters and one of the new voters (section 4.3).
 *
 * @param voters ascending
 * @param oldVoters the old voters of a joint configuration, ascending; otherwise empty
 * @param learners members that replicate without voting, ascending. A voter that becomes a learner
 *     is in {@code oldVoters} too while the configuration is joint.
 */
public record ClusterConfiguration(
    List<NodeId> voters, List<NodeId> oldVoters, List<NodeId> learners) {

  /** Sorts the members. */
  public ClusterConfiguration {
    voters = ascending(voters);
    oldVoters = ascending(oldVoters);
    learners = ascending(learners);
  }

  /** A configuration that is not joint. */
  public static ClusterConfiguration of(List<NodeId> voters, List<NodeId> learners) {
    return new ClusterConfiguration(voters, List.of(), learners);
  }

  private static List<NodeId> ascending(List<NodeId> nodes) {
    return List.copyOf(new TreeSet<>(nodes));
  }

  /** Whether decisions need two quorums. */
  public boolean isJoint() {
    return !oldVoters.isEmpty();
  }

  /** The joint configuration between this one and the target. */
  ClusterConfiguration jointWith(ClusterConfiguration target) {
    return new ClusterConfiguration(target.voters, voters, target.learners);
  }

  /** The configuration after this joint one. */
  ClusterConfiguration leaveJoint() {
    return ClusterConfiguration.of(voters, learners);
  }

  /** This configuration with more learners. */
  ClusterConfiguration withLearners(List<NodeId> further) {
    TreeSet<NodeId> all = new TreeSet<>(learners);
    all.addAll(further);
    return new ClusterConfiguration(voters, oldVoters, List.copyOf(all));
  }

  /** Whether the node is a voter. */
  public boolean isVoter(NodeId node) {
    return has(voters, node) || has(oldVoters, node);
  }

  /** Whether the node is a member. */
  public boolean isMember(NodeId node) {
    return isVoter(node) || has(learners, node);
  }

  /** Most steps ask this, and {@link List#contains} takes a virtual call for each element. */
  private static boolean has(List<NodeId> nodes, NodeId node) {
    boolean found = false;
    for (int i = 0; i < nodes.size(); i++) {
      found |= nodes.get(i).number() == node.number();
    }
    return found;
  }

  /** All members, each once, ascending. */
  public List<NodeId> members() {
    TreeSet<NodeId> members = new TreeSet<>(voters);
    members.addAll(oldVoters);
    members.addAll(learners);
    return List.copyOf(members);
  }

  /**
   * The greatest value that a quorum has reached (in both sets of voters if joint), given the value
   * of each voter.
   */
  long reached(ToLongFunction<NodeId> byVoter) {
    long reached = Majority.reached(voters, byVoter);
    return isJoint() ? Math.min(reached, Majority.reached(oldVoters, byVoter)) : reached;
  }

  @Override
  public String toString() {
    String text = isJoint() ? oldVoters + "&" + voters : voters.toString();
    return learners.isEmpty() ? text : text + " learners " + learners;
  }
}
