package dev.synod.protocols.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.history.Value;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Request;
import dev.synod.core.protocol.Response;
import org.junit.jupiter.api.Test;

/**
 * What Chandra, Griesemer and Redstone, "Paxos Made Live", 2007, promise of masters in sections
 * 4.2, 5.2 and 5.3, sentence by sentence, in substance.
 */
class MasterPaperTest {

  private static ManualCluster withLeases() {
    ManualCluster cluster = new ManualCluster(ManualCluster.config(3, true, 256, 10_000), 3);
    cluster.elect(0);
    long session = cluster.openSession(0);
    cluster.request(0, ManualCluster.write(session, 1, "k", 7));
    cluster.settle();
    return cluster;
  }

  private static boolean isSeven(ManualCluster cluster, long ticket) {
    return cluster.reply(ticket) instanceof Response.Answered answered
        && answered.result().equals(Value.of(7));
  }

  /** 5.2: While the master has the lease, it can serve read operations purely locally. */
  @Test
  void aMasterWithALeaseReadsLocally() {
    ManualCluster cluster = withLeases();
    cluster.fire(0, PaxosTimer.HEARTBEAT);
    cluster.settle();
    long ticket = cluster.request(0, ManualCluster.read("k"));
    assertThat(isSeven(cluster, ticket)).isTrue();
    assertThat(cluster.inflight()).isEmpty();
  }

  /** 5.2: The master maintains a shorter timeout for the lease than the replicas do. */
  @Test
  void theLeaseEndsBeforeAnybodyPromisesToAnother() {
    ManualCluster cluster = withLeases();
    cluster.fire(0, PaxosTimer.HEARTBEAT);
    cluster.settle();
    cluster.advance(99);
    long ticket = cluster.request(0, ManualCluster.read("k"));
    assertThat(cluster.reply(ticket)).as("the lease is over after 98 ms").isNull();
    PaxosMessage prepare = new PaxosMessage.Prepare(new Ballot(9, new NodeId(1)), 0, null);
    cluster.drop(sent -> true);
    cluster.forge(1, 2, prepare);
    cluster.flush(2);
    assertThat(cluster.inflight()).as("99 ms after it heard of the master").isEmpty();
    cluster.advance(1);
    cluster.forge(1, 2, prepare);
    cluster.flush(2);
    assertThat(cluster.sent(PaxosMessage.Promised.class)).hasSize(1);
  }

  /** 5.2: The replicas refuse others while the lease lasts, though they restart meanwhile. */
  @Test
  void aReplicaThatRestartsHonoursTheLease() {
    ManualCluster cluster = withLeases();
    cluster.restart(2);
    PaxosMessage prepare = new PaxosMessage.Prepare(new Ballot(9, new NodeId(1)), 0, null);
    cluster.forge(1, 2, prepare);
    cluster.flush(2);
    assertThat(cluster.sent(PaxosMessage.Promised.class)).isEmpty();
  }

  /** 5.2: Without a lease, a read has to be confirmed, since there may be another master. */
  @Test
  void aMasterWithoutALeaseAsksAQuorumForEachRead() {
    ManualCluster cluster = ManualCluster.of(3);
    cluster.elect(0);
    long session = cluster.openSession(0);
    cluster.request(0, ManualCluster.write(session, 1, "k", 7));
    cluster.settle();
    long ticket = cluster.request(0, ManualCluster.read("k"));
    assertThat(cluster.reply(ticket)).isNull();
    cluster.deliver(sent -> sent.to() == 1);
    cluster.deliver(sent -> sent.to() == 0);
    assertThat(isSeven(cluster, ticket)).isTrue();
  }

  /** 5.2: A master that has been replaced does not answer reads with stale values. */
  @Test
  void aMasterThatHasBeenReplacedAnswersNoReads() {
    ManualCluster cluster = ManualCluster.of(3);
    cluster.elect(0);
    cluster.advance(100);
    cluster.fire(1, PaxosTimer.ELECTION);
    cluster.settle(ManualCluster.without(0));
    assertThat(cluster.state(0).isLeader()).isTrue();
    assertThat(cluster.state(1).isLeader()).isTrue();
    long ticket = cluster.request(0, ManualCluster.read("k"));
    cluster.settle();
    assertThat(cluster.reply(ticket)).isInstanceOf(Response.NotLeader.class);
  }

  /** 5.3: An operation does not succeed if its master has lost its place meanwhile. */
  @Test
  void clientsOfAMasterAreNotToldOfWhatAnotherGotChosen() {
    ManualCluster cluster = ManualCluster.of(3);
    cluster.elect(0);
    long lost = cluster.request(0, new Request.OpenSession());
    cluster.drop(sent -> true);
    cluster.advance(100);
    cluster.fire(1, PaxosTimer.ELECTION);
    cluster.settle(ManualCluster.without(0));
    long other = cluster.request(1, new Request.OpenSession());
    cluster.settle();
    cluster.fire(0, PaxosTimer.HEARTBEAT);
    cluster.settle();
    assertThat(cluster.state(0).isLeader()).isFalse();
    for (int i = 0; i < 3; i++) {
      cluster.advance(10);
      cluster.fire(1, PaxosTimer.HEARTBEAT);
      cluster.settle();
    }
    assertThat(cluster.reply(other)).isEqualTo(new Response.SessionOpened(1));
    assertThat(cluster.state(0).chosen).isEqualTo(1);
    assertThat(cluster.reply(lost)).isNull();
  }

  /**
   * 4.2: a replica that was disconnected and has a higher number must not unseat the master when it
   * comes back.
   */
  @Test
  void whoWasCutOffGoesBackToItsMaster() {
    ManualCluster cluster = ManualCluster.of(3);
    cluster.elect(0);
    for (int i = 0; i < 3; i++) {
      cluster.advance(100);
      cluster.fire(2, PaxosTimer.ELECTION);
      cluster.settle(ManualCluster.without(2));
      cluster.fire(0, PaxosTimer.HEARTBEAT);
      cluster.settle(ManualCluster.without(2));
    }
    assertThat(cluster.replica(2).phase1().ballot().round()).isEqualTo(4);
    cluster.fire(0, PaxosTimer.HEARTBEAT);
    cluster.settle();
    assertThat(cluster.state(0).isLeader()).isTrue();
    assertThat(cluster.state(2).role).isEqualTo(Role.FOLLOWER);
  }

  /** A master can hand over, and its clients follow. */
  @Test
  void aMasterHandsOverAtOnce() {
    ManualCluster cluster = withLeases();
    long ticket = cluster.request(0, new Request.TransferLeadership(new NodeId(2)));
    long refused = cluster.request(0, new Request.OpenSession());
    cluster.settle();
    assertThat(cluster.state(2).isLeader()).isTrue();
    assertThat(cluster.reply(ticket)).isEqualTo(new Response.Done());
    assertThat(cluster.reply(refused)).isEqualTo(new Response.NotLeader(new NodeId(2)));
  }
}
