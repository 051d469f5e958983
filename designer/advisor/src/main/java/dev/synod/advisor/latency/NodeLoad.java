package dev.synod.advisor.latency;

import dev.synod.advisor.replication.ReplicaGroup;
import dev.synod.advisor.replication.Scheme;
import dev.synod.advisor.replication.Scheme.LeaderReads;
import java.util.ArrayList;
import java.util.List;

/**
 * The operations that a node does on its own copy. Batching, compaction and repair are not counted.
 *
 * @param reads a second; a question that only asks for a timestamp counts as a read
 * @param writes a second
 */
record NodeLoad(double reads, double writes) {

  /** No load. */
  static final NodeLoad NONE = new NodeLoad(0, 0);

  /**
   * The calls of one region's clients.
   *
   * @param reads a second
   * @param writes a second
   * @param nearest the index of the replica that is nearest to these clients
   */
  record ClientCalls(double reads, double writes, int nearest) {}

  /**
   * The load of each replica, in the order of the configuration.
   *
   * <p>Every replica stores every write. Requests go to all replicas, not only to a quorum. In
   * addition:
   *
   * <ul>
   *   <li>Leader: it processes all reads, except follower reads. PBFT orders reads like writes.
   *   <li>Leaderless: every replica processes every read.
   *   <li>Paxos: every replica reads for each call, and stores once for a read and three times for
   *       a write.
   *   <li>Multi-leader: every replica of the client's nearest region processes the read.
   * </ul>
   */
  static List<NodeLoad> of(ReplicaGroup configuration, List<ClientCalls> clients) {
    List<NodeLoad> loads = new ArrayList<>();
    for (int replica = 0; replica < configuration.size(); replica++) {
      loads.add(of(configuration, clients, replica));
    }
    return loads;
  }

  private static NodeLoad of(ReplicaGroup configuration, List<ClientCalls> clients, int replica) {
    double reads = clients.stream().mapToDouble(ClientCalls::reads).sum();
    double writes = clients.stream().mapToDouble(ClientCalls::writes).sum();
    double nearReads =
        clients.stream()
            .filter(each -> each.nearest() == replica)
            .mapToDouble(ClientCalls::reads)
            .sum();
    return switch (configuration.scheme()) {
      case Scheme.Leader leader -> led(leader.reads(), replica == 0, reads, writes, nearReads);
      case Scheme.Leaderless ignored -> new NodeLoad(reads, writes);
      // A promise comes with the value, and is stored.
      case Scheme.Paxos ignored -> new NodeLoad(reads + writes, reads + 3 * writes);
      case Scheme.MultiLeader ignored ->
          new NodeLoad(regionalReads(configuration, clients, replica), writes);
    };
  }

  private static NodeLoad led(
      LeaderReads kind, boolean leads, double reads, double writes, double nearReads) {
    return switch (kind) {
      case LEASE, READ_INDEX -> new NodeLoad(leads ? reads : 0, writes);
      case FOLLOWER -> new NodeLoad(nearReads, writes);
      case ORDERED -> new NodeLoad(0, reads + writes);
    };
  }

  /** The reads of clients whose nearest replica is in the same region as this one. */
  private static double regionalReads(
      ReplicaGroup configuration, List<ClientCalls> clients, int replica) {
    String region = configuration.replicas().get(replica).region();
    return clients.stream()
        .filter(each -> configuration.replicas().get(each.nearest()).region().equals(region))
        .mapToDouble(ClientCalls::reads)
        .sum();
  }
}
