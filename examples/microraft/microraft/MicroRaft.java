package microraft;

import dev.synod.core.guarantee.Consistency;
import dev.synod.core.guarantee.Guarantee;
import dev.synod.core.protocol.Deployment;
import dev.synod.core.protocol.Invariants;
import dev.synod.core.protocol.Node;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Protocol;
import dev.synod.protocols.adapter.LibraryNode;
import io.microraft.RaftConfig;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/** A MicroRaft group that replicates a key-value store, and its guarantees. */
record MicroRaft(Deployment deployment, RaftConfig config) implements Protocol {

  static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(1);

  private static final Guarantee SAME_OPERATIONS =
      new Guarantee.Safety(
          "state-machine-safety",
          "No two nodes apply different operations at the same log index.",
          "Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm, figure 3");

  @Override
  public String name() {
    return "microraft";
  }

  @Override
  public List<Guarantee> guarantees() {
    return List.of(Consistency.LINEARIZABLE, SAME_OPERATIONS);
  }

  @Override
  public boolean decides() {
    return true;
  }

  @Override
  public Node create(NodeId self) {
    return new LibraryNode(
        self, deployment, ELECTION_TIMEOUT, environment -> new Member(environment, this));
  }

  @Override
  public Invariants invariants() {
    Map<Long, Object> agreed = new HashMap<>();
    return (self, node, event) -> {
      for (KeyValueMachine.Applied applied : machine(node).takeApplied()) {
        Object earlier = agreed.putIfAbsent(applied.index(), applied.operation());
        if (earlier != null && !earlier.equals(applied.operation())) {
          return new Invariants.Breach(
              SAME_OPERATIONS,
              "%s applied %s at index %d, where another node applied %s"
                  .formatted(self, applied.operation(), applied.index(), earlier));
        }
      }
      return null;
    };
  }

  /** After the faults, every follower has to catch up. */
  @Override
  public String unfinished(SortedMap<NodeId, Node> running) {
    long latest =
        running.values().stream().mapToLong(node -> machine(node).lastIndex()).max().orElse(0);
    for (Map.Entry<NodeId, Node> node : running.entrySet()) {
      long index = machine(node.getValue()).lastIndex();
      if (index < latest) {
        return "%s has applied only %d of %d entries".formatted(node.getKey(), index, latest);
      }
    }
    return null;
  }

  private static KeyValueMachine machine(Node node) {
    return ((Member) ((LibraryNode) node).adapter()).machine();
  }
}
