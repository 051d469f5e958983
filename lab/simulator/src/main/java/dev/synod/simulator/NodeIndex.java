package dev.synod.simulator;

import dev.synod.core.protocol.NodeId;
import dev.synod.simulator.WorldSpec.Member;
import java.util.Arrays;
import java.util.List;

/** Finds the machine of a node. */
final class NodeIndex {

  static final int UNKNOWN = -1;

  private final int[] indices;

  NodeIndex(List<Member> members) {
    int greatest = members.stream().mapToInt(member -> member.id().number()).max().orElse(0);
    indices = new int[greatest + 1];
    Arrays.fill(indices, UNKNOWN);
    for (int index = 0; index < members.size(); index++) {
      indices[members.get(index).id().number()] = index;
    }
  }

  /** The index of the node's machine, or {@link #UNKNOWN}. */
  int of(NodeId id) {
    return id.number() < indices.length ? indices[id.number()] : UNKNOWN;
  }
}
