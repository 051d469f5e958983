package dev.synod.advisor.replication;

import dev.synod.advisor.replication.Scheme.LeaderReads;
import dev.synod.advisor.replication.Scheme.Promotion;
import java.util.ArrayList;
import java.util.List;

/** Says why a configuration has its letters. */
final class PacelcReasons {

  private static final String THEOREM = "; clients elsewhere are refused (Gilbert and Lynch 2002)";

  private PacelcReasons() {}

  static List<String> of(
      ReplicaGroup configuration, Pacelc.Letters read, Pacelc.Letters write, boolean recent) {
    return List.of(
        "P: " + partitioned(configuration, read, write),
        "E: " + otherwise(configuration.scheme(), recent));
  }

  private static String partitioned(
      ReplicaGroup configuration, Pacelc.Letters read, Pacelc.Letters write) {
    if (configuration.scheme() instanceof Scheme.Leader leader) {
      return led(leader, configuration.size(), write.available());
    }
    if (read.available() && write.available()) {
      return "every side with copies continues on its own, and the writes are merged afterwards";
    }
    List<String> waits = new ArrayList<>();
    if (!read.available()) {
      waits.add("a read waits for " + copies(configuration, false) + " copies");
    }
    if (!write.available()) {
      waits.add("a write waits for " + copies(configuration, true) + " copies");
    }
    return String.join(" and ", waits) + ", which not every side has" + THEOREM;
  }

  private static String led(Scheme.Leader leader, int size, boolean everySide) {
    if (leader.promotion() == Promotion.EITHER_SIDE) {
      String side = everySide ? "" : " with %d copies".formatted(leader.writeQuorum());
      return "each side%s has its own leader, and the writes of one of them are lost or merged"
              .formatted(side)
          + " afterwards";
    }
    int elsewhere = Math.max(leader.writeQuorum(), leader.electionQuorum());
    String side =
        leader.writeQuorum() == elsewhere
            ? "only a side with %d of %d voters continues".formatted(elsewhere, size)
            : "only the leader's side with %d of %d voters, or another with %d, continues"
                .formatted(leader.writeQuorum(), size, elsewhere);
    return leader.reads() == LeaderReads.FOLLOWER
        ? side + " with writes; the others only serve reads"
        : side + THEOREM;
  }

  private static String copies(ReplicaGroup configuration, boolean writes) {
    int size = configuration.size();
    return switch (configuration.scheme()) {
      case Scheme.Leader leader -> "%d of %d".formatted(leader.writeQuorum(), size);
      case Scheme.Leaderless quorums ->
          "%d of %d".formatted(writes ? quorums.writeQuorum() : quorums.readQuorum(), size);
      case Scheme.Paxos(int quorum) -> "%d of %d".formatted(quorum, size);
      case Scheme.MultiLeader groups ->
          "%d of a region's".formatted(writes ? groups.writeQuorum() : groups.readQuorum());
    };
  }

  private static String otherwise(Scheme scheme, boolean recent) {
    return switch (scheme) {
      case Scheme.Leader leader ->
          leader.reads() == LeaderReads.FOLLOWER
              ? "a read is answered by the nearest copy, which may lag behind the leader"
              : leader.reads() == LeaderReads.ORDERED
                  ? "every operation waits until a quorum has agreed twice"
                  : leader.writeQuorum() == 1
                      ? "every operation goes through the leader"
                      : "every operation goes through the leader, and a write waits for a quorum's"
                          + " disks";
      case Scheme.Leaderless ignored ->
          recent
              ? "reads wait for a quorum that intersects with that of writes"
              : "reads may miss the copies that a write waited for";
      case Scheme.Paxos ignored ->
          "a read waits for a quorum's promises, and a write for two more answers";
      case Scheme.MultiLeader ignored ->
          recent
              ? "operations wait for quorums of the one region that holds copies"
              : "operations wait for copies of the nearest region only, which may lag behind"
                  + " others";
    };
  }
}
