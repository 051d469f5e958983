package dev.synod.advisor.latency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.advisor.latency.NodeLoad.ClientCalls;
import dev.synod.advisor.replication.ReplicaGroup;
import dev.synod.advisor.replication.Scheme;
import dev.synod.advisor.replication.Scheme.LeaderReads;
import dev.synod.advisor.replication.Scheme.Promotion;
import dev.synod.core.topology.Place;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The load of three replicas under each scheme, counted by hand. */
class NodeLoadTest {

  private static final List<Place> PLACES =
      List.of(new Place("eu", "a"), new Place("us", "a"), new Place("ap", "a"));
  private static final List<ClientCalls> CLIENTS =
      List.of(new ClientCalls(100, 10, 0), new ClientCalls(300, 20, 1));

  @Test
  void aLeaderDoesAllReadsAndItsFollowersTheWrites() {
    for (LeaderReads reads : List.of(LeaderReads.LEASE, LeaderReads.READ_INDEX)) {
      assertThat(loads(leader(reads)))
          .containsExactly(new NodeLoad(400, 30), new NodeLoad(0, 30), new NodeLoad(0, 30));
    }
    assertThat(loads(leader(LeaderReads.FOLLOWER)))
        .containsExactly(new NodeLoad(100, 30), new NodeLoad(300, 30), new NodeLoad(0, 30));
  }

  @Test
  void withoutALeaderAllReplicasWork() {
    assertThat(loads(new Scheme.Leaderless(2, 2))).containsOnly(new NodeLoad(400, 30));
    assertThat(loads(new Scheme.Paxos(2))).containsOnly(new NodeLoad(430, 490));
    assertThat(loads(new Scheme.MultiLeader()))
        .containsExactly(new NodeLoad(100, 30), new NodeLoad(300, 30), new NodeLoad(0, 30));
  }

  @Test
  void allReplicasOfARegionReadWhereTheRegionAnswersAlone() {
    List<Place> places = List.of(new Place("eu", "a"), new Place("eu", "b"), new Place("us", "a"));
    List<ClientCalls> clients = List.of(new ClientCalls(100, 10, 1), new ClientCalls(300, 20, 2));
    assertThat(NodeLoad.of(new ReplicaGroup(new Scheme.MultiLeader(), places), clients))
        .containsExactly(new NodeLoad(100, 30), new NodeLoad(100, 30), new NodeLoad(300, 30));
  }

  private static Scheme leader(LeaderReads reads) {
    return new Scheme.Leader(2, 2, reads, Promotion.ELECTION);
  }

  private static List<NodeLoad> loads(Scheme scheme) {
    return NodeLoad.of(new ReplicaGroup(scheme, PLACES), CLIENTS);
  }
}
