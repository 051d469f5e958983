package dev.synod.protocols.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.guarantee.Consistency;
import dev.synod.core.history.Operation;
import dev.synod.core.protocol.Request;
import dev.synod.core.protocol.SessionToken;
import org.junit.jupiter.api.Test;

/** What nodes conclude from messages that nobody sent is found to be wrong. */
class MisledNodesTest {

  private static ManualCluster led() {
    return led(RaftConfigs.tested(3));
  }

  private static ManualCluster led(RaftConfig config) {
    ManualCluster cluster = ManualCluster.of(3, config);
    cluster.elect(0);
    cluster.settle();
    return cluster;
  }

  @Test
  void aLeaderThatCommitsWhatNoQuorumHasIsFoundAtOnce() {
    ManualCluster cluster = led();
    cluster.isolate(1);
    cluster.isolate(2);
    cluster.request(0, new Request.OpenSession());
    cluster.flush(0);
    assertThat(cluster.misconceptions()).isEmpty();
    cluster.inject(1, 0, new RaftMessage.AppendReply(1, 2));
    assertThat(cluster.state(0).commit).isEqualTo(2);
    assertThat(cluster.misconceptions()).containsExactly(LeaderInvariants.COMMIT_QUORUM);
  }

  @Test
  void aLeaderThatAnswersReadsWhichNoQuorumConfirmedIsFoundAtOnce() {
    ManualCluster cluster = led();
    cluster.isolate(1);
    cluster.isolate(2);
    cluster.request(
        0,
        new Request.Operate(
            1, 1, 0, SessionToken.NOTHING, new Operation.Read("x"), Consistency.LINEARIZABLE));
    assertThat(cluster.misconceptions()).isEmpty();
    cluster.inject(1, 0, new RaftMessage.HeartbeatReply(1, 1_000, 0));
    assertThat(cluster.misconceptions()).containsExactly(LeaderInvariants.READ_QUORUM);
  }

  @Test
  void aFollowerThatReadsLessThanWasCommittedIsFoundAtOnce() {
    ManualCluster cluster = led();
    cluster.request(0, new Request.OpenSession());
    cluster.settle();
    cluster.request(
        1,
        new Request.Operate(
            1, 1, 0, SessionToken.NOTHING, new Operation.Read("x"), Consistency.LINEARIZABLE));
    RaftMessage.ReadIndex question = cluster.sent(RaftMessage.ReadIndex.class).getFirst();
    cluster.inject(
        0, 1, new RaftMessage.ReadIndexReply(1, question.incarnation(), question.number(), 1, 1));
    assertThat(cluster.misconceptions()).containsExactly(FollowerInvariants.READ_INDEX);
  }

  @Test
  void aVoterThatForgetsItsLeaderIsFoundAtOnce() {
    ManualCluster cluster = led(RaftConfigs.tested(3).withLeaseReads(true));
    cluster.state(1).heardNanos = 0;
    cluster.advance(cluster.state(1).config.electionNanos() / 2_000_000);
    cluster.inject(2, 1, new RaftMessage.RequestVote(2, 100, 1, false));
    assertThat(cluster.misconceptions()).containsExactly(FollowerInvariants.LEASE_PROMISE);
  }
}
