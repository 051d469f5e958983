package dev.synod.protocols.leaderless;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.protocol.NodeId;
import dev.synod.testing.Large;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Every set of copies, of every configuration that is small. */
@Large
class QuorumsPropertyTest {

  private static final int MOST_COPIES = 5;

  @Test
  void readsMeetWritesWhereThatIsSaid() {
    for (int copies = 1; copies <= MOST_COPIES; copies++) {
      for (int read = 1; read <= copies; read++) {
        for (int write = 1; write <= copies; write++) {
          requireIntersection(
              ManualCluster.of(
                  copies, "copies=" + copies, "read-quorum=" + read, "write-quorum=" + write));
        }
      }
      for (int regions = 1; regions <= 3; regions++) {
        requireIntersection(ManualCluster.of(copies, regions, "copies=" + copies, "quorums=each"));
      }
    }
  }

  private static void requireIntersection(ManualCluster cluster) {
    Leaderless config = cluster.config();
    List<NodeId> members = config.deployment().voters();
    for (NodeId writer : members) {
      for (NodeId reader : members) {
        Quorums writing = new Quorums(config, writer);
        Quorum reading = new Quorums(config, reader).read(members);
        boolean written = meet(members.size(), reading, writing.write(members));
        assertThat(written).as("%s", config).isEqualTo(config.options().intersect());
        assertThat(meet(members.size(), reading, writing.settled(members))).isTrue();
      }
    }
  }

  private static boolean meet(int members, Quorum one, Quorum other) {
    for (long some = 0; some < 1L << members; some++) {
      if (one.isMet(some) && other.isMet(~some & ((1L << members) - 1))) {
        return false;
      }
    }
    return true;
  }
}
