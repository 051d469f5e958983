package dev.synod.protocols.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.history.Value;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Request;
import dev.synod.core.protocol.Response;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * What Lamport, "Paxos Made Simple", 2001, section 3, and "The Part-Time Parliament", 1998, section
 * 3, promise of a log with many slots; and Chandra, Griesemer and Redstone, "Paxos Made Live",
 * 2007, of snapshots.
 */
class ParliamentPaperTest {

  private static boolean isAcceptOf(ManualCluster.Sent sent, long slot) {
    return sent.message() instanceof PaxosMessage.Accept accept
        && accept.proposals().getFirst().slot() == slot;
  }

  /**
   * Simple, 3: a newly chosen leader executes phase 1 for infinitely many instances, with a single
   * reasonably short message; in normal operation only phase 2 is executed.
   */
  @Test
  void aCommandCostsOnePhaseOnceThereIsALeader() {
    ManualCluster cluster = ManualCluster.of(3);
    cluster.elect(0);
    cluster.openSession(0);
    long ticket = cluster.request(0, new Request.OpenSession());
    assertThat(cluster.inflight())
        .hasSize(2)
        .allMatch(sent -> sent.message() instanceof PaxosMessage.Accept);
    cluster.flush(0);
    cluster.deliver(sent -> sent.to() == 1);
    cluster.flush(1);
    cluster.deliver(sent -> sent.to() == 0);
    assertThat(cluster.reply(ticket)).isEqualTo(new Response.SessionOpened(2));
  }

  /**
   * Simple, 3: the leader can propose command 142 before it learns that its proposed command 141
   * has been chosen; command 142 cannot be executed until 141 is.
   */
  @Test
  void slotsAreChosenInAnyOrderAndAppliedInTheirs() {
    ManualCluster cluster = ManualCluster.of(3);
    cluster.elect(0);
    long first = cluster.request(0, new Request.OpenSession());
    long second = cluster.request(0, new Request.OpenSession());
    cluster.drop(sent -> isAcceptOf(sent, 1));
    cluster.settle();
    assertThat(cluster.state(1).log.at(1)).isNull();
    assertThat(cluster.state(1).log.at(2)).isNotNull();
    assertThat(cluster.reply(second)).isNull();
    cluster.advance(20);
    cluster.fire(0, PaxosTimer.HEARTBEAT);
    cluster.settle();
    assertThat(cluster.reply(first)).isEqualTo(new Response.SessionOpened(1));
    assertThat(cluster.reply(second)).isEqualTo(new Response.SessionOpened(2));
  }

  /**
   * Simple, 3: a new leader proposes what may have been chosen, and fills the gap with a special
   * "no-op" command that leaves the state unchanged.
   */
  @Test
  void aNewLeaderFillsHolesWithNoops() {
    ManualCluster cluster = ManualCluster.of(3);
    cluster.elect(0);
    cluster.request(0, new Request.OpenSession());
    cluster.request(0, new Request.OpenSession());
    cluster.drop(sent -> isAcceptOf(sent, 1));
    cluster.deliver(sent -> sent.to() == 1);
    cluster.flush(1);
    cluster.drop(sent -> true);
    cluster.advance(100);
    cluster.fire(1, PaxosTimer.ELECTION);
    cluster.settle(ManualCluster.without(0));
    assertThat(cluster.state(1).chosen).isEqualTo(2);
    assertThat(cluster.state(2).log.at(1))
        .isEqualTo(new Proposal(1, cluster.replica(1).phase1().ballot(), Proposal.Noop.NOOP));
    assertThat(cluster.milestones()).contains(new PaxosMilestone.HoleFilled(1));
  }

  /** Simple, 3: a leader can get at most alpha commands ahead of the commands that are chosen. */
  @Test
  void aLeaderProposesNoMoreThanAWindowAhead() {
    ManualCluster cluster = new ManualCluster(ManualCluster.config(3, false, 2, 10_000), 3);
    cluster.elect(0);
    for (int i = 0; i < 5; i++) {
      cluster.request(0, new Request.OpenSession());
    }
    assertThat(cluster.state(0).log.last()).isEqualTo(2);
    cluster.settle();
    assertThat(cluster.state(0).chosen).isEqualTo(5);
  }

  /**
   * Simple, 3: the set of servers that execute instance i + alpha is specified by the state after
   * execution of the i-th command.
   */
  @Test
  void aConfigurationIsInForceAWindowAfterItIsChosen() {
    ManualCluster cluster = new ManualCluster(ManualCluster.config(3, false, 4, 10_000), 5);
    cluster.elect(0);
    cluster.openSession(0);
    List<NodeId> next = List.of(new NodeId(2), new NodeId(3), new NodeId(4));
    long ticket = cluster.request(0, new Request.Reconfigure(next, List.of()));
    cluster.settle();
    assertThat(cluster.state(0).configurations.last().from()).isEqualTo(2 + 4);
    assertThat(cluster.reply(ticket)).as("before the new members have what is chosen").isNull();
    assertThat(cluster.state(0).chosen).isEqualTo(5);
    cluster.fire(0, PaxosTimer.HEARTBEAT);
    cluster.settle();
    assertThat(cluster.reply(ticket)).isEqualTo(new Response.Done());
    assertThat(cluster.state(3).configuration().voters()).isEqualTo(next);
    assertThat(cluster.state(0).isLeader()).as("who is no member leads no more").isFalse();
  }

  /** Simple, 3, leaves it open: a configuration of which nobody answers would end the cluster. */
  @Test
  void aConfigurationThatDoesNotAnswerIsNotProposed() {
    ManualCluster cluster = new ManualCluster(ManualCluster.config(3, false, 4, 10_000), 5);
    cluster.elect(0);
    List<NodeId> dead = List.of(new NodeId(3), new NodeId(4));
    long lost = cluster.request(0, new Request.Reconfigure(dead, List.of()));
    cluster.settle(sent -> sent.to() < 3);
    assertThat(cluster.state(0).log.last()).isZero();
    List<NodeId> living = List.of(new NodeId(0), new NodeId(1));
    long other = cluster.request(0, new Request.Reconfigure(living, List.of()));
    cluster.settle();
    cluster.fire(0, PaxosTimer.HEARTBEAT);
    cluster.settle();
    assertThat(cluster.reply(lost)).isInstanceOf(Response.Refused.class);
    assertThat(cluster.reply(other)).isEqualTo(new Response.Done());
  }

  /** Parliament, 3.3.6: new legislators go on without those who have left. */
  @Test
  void nobodyNeedsTheOldMembersOnceAChangeIsDone() {
    ManualCluster cluster = new ManualCluster(ManualCluster.config(1, false, 4, 10_000), 2);
    cluster.elect(0);
    long session = cluster.openSession(0);
    cluster.request(0, ManualCluster.write(session, 1, "k", 7));
    cluster.settle();
    long ticket = cluster.request(0, new Request.Reconfigure(List.of(new NodeId(1)), List.of()));
    cluster.settle();
    cluster.fire(0, PaxosTimer.HEARTBEAT);
    cluster.settle();
    assertThat(cluster.reply(ticket)).isEqualTo(new Response.Done());
    cluster.restart(1);
    cluster.advance(100);
    cluster.fire(1, PaxosTimer.ELECTION);
    cluster.settle(ManualCluster.without(0));
    assertThat(cluster.state(1).isLeader()).isTrue();
    assertThat(cluster.value(1, "k")).isEqualTo(Value.of(7));
  }

  /** Parliament, 3.1: a legislator asks for decrees that are missing from his ledger. */
  @Test
  void whoHasMissedSlotsAsksForThem() {
    ManualCluster cluster = ManualCluster.of(3);
    cluster.elect(0);
    long session = cluster.openSession(0);
    cluster.request(0, ManualCluster.write(session, 1, "k", 7));
    cluster.settle(ManualCluster.without(2));
    assertThat(cluster.state(2).chosen).isLessThan(2);
    for (int i = 0; i < 3; i++) {
      cluster.advance(10);
      cluster.fire(0, PaxosTimer.HEARTBEAT);
      cluster.settle();
    }
    assertThat(cluster.value(2, "k")).isEqualTo(Value.of(7));
  }

  /** Live, 5.5: a replica whose log is too far behind catches up by a snapshot and the log. */
  @Test
  void whoHasMissedWhatIsCompactedGetsASnapshot() {
    ManualCluster cluster = new ManualCluster(ManualCluster.config(3, false, 256, 2), 3);
    cluster.elect(0);
    writeWithout2(cluster);
    for (int i = 0; i < 3; i++) {
      cluster.advance(10);
      cluster.fire(0, PaxosTimer.HEARTBEAT);
      cluster.settle();
    }
    assertThat(cluster.milestones()).anyMatch(PaxosMilestone.SnapshotInstalled.class::isInstance);
    assertThat(cluster.value(2, "k")).isEqualTo(Value.of(5));
  }

  /** Parliament, 3.1: a new president learns what others know, however long he was away. */
  @Test
  void whoIsFarBehindCanLead() {
    ManualCluster cluster = new ManualCluster(ManualCluster.config(3, false, 256, 2), 3);
    cluster.elect(0);
    writeWithout2(cluster);
    cluster.advance(100);
    cluster.fire(2, PaxosTimer.ELECTION);
    cluster.settle(ManualCluster.without(0));
    assertThat(cluster.state(2).isLeader()).isTrue();
    assertThat(cluster.value(2, "k")).isEqualTo(Value.of(5));
  }

  private static void writeWithout2(ManualCluster cluster) {
    long session = cluster.openSession(0);
    for (int sequence = 1; sequence <= 5; sequence++) {
      cluster.request(0, ManualCluster.write(session, sequence, "k", sequence));
      cluster.settle(ManualCluster.without(2));
    }
  }

  /** Live, 5.5: a snapshot keeps what was promised, and what was accepted after it. */
  @Test
  void aSnapshotReplacesOnlyWhatIsChosen() {
    ManualCluster cluster = new ManualCluster(ManualCluster.config(3, false, 256, 2), 3);
    cluster.elect(0);
    writeWithout2(cluster);
    long last = cluster.state(1).log.last();
    cluster.restart(1);
    assertThat(cluster.replica(1).learner().snapshot().slot()).isPositive();
    assertThat(cluster.state(1).promised()).isEqualTo(cluster.state(0).promised());
    assertThat(cluster.state(1).log.last()).isEqualTo(last);
  }
}
