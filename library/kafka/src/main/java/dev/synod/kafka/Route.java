package dev.synod.kafka;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.utils.Utils;

/**
 * The brokers that must respond before a partition acknowledges a record. A hung broker stalls all
 * partitions with the same route, and a partition gets a new route when Kafka replaces the broker.
 *
 * @param address the host and port of the leader
 */
record Route(int leader, String address, List<Integer> inSyncReplicas) {

  /** Returns a partition's route, or empty if it has no leader. */
  static Optional<Route> of(PartitionInfo partition) {
    return Optional.ofNullable(partition.leader())
        .filter(leader -> !leader.isEmpty())
        .map(leader ->
            new Route(
                leader.id(),
                Utils.formatAddress(leader.host(), leader.port()),
                Stream.of(partition.inSyncReplicas()).map(Node::id).sorted().toList()));
  }

  @Override
  public String toString() {
    return "broker %d at %s (in-sync replicas %s)".formatted(leader, address, inSyncReplicas);
  }
}
