package dev.synod.protocols.primary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.guarantee.Consistency;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Value;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Request;
import dev.synod.core.protocol.Response;
import dev.synod.testing.Large;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * What the documentation of Patroni 4 (replication modes, dynamic configuration), of PostgreSQL 18
 * (26.3, Failover; pg_rewind) and of MySQL 8.4 (19.4.10) say of failovers.
 */
class FailoverManualTest {

  private static final Map<String, String> AGREEING =
      Map.of("synchronous-standbys", "1", "when-alone", "agree", "coordinators", "3");

  private static final Map<String, String> ASYNCHRONOUS = Map.of("synchronous-standbys", "0");

  /**
   * Patroni, asynchronous mode durability: any transactions that have not been replicated to that
   * standby remain in a forked timeline on the primary, and are effectively unrecoverable.
   */
  @Test
  void anAsynchronousFailoverLosesAcknowledgedWrites() {
    Cluster cluster = Cluster.of(3, 0, ASYNCHRONOUS);
    Client client = new Client(cluster);
    client.write(0, 1);
    cluster.pass(50);
    cluster.isolate(0);
    assertThat(Client.value(client.write(0, 2))).as("acknowledged").isEqualTo(Value.TRUE);
    cluster.pass(1_000);
    int next = cluster.primary();
    assertThat(next).isNotZero();
    assertThat(Client.value(client.read(next, Consistency.LINEARIZABLE))).isEqualTo(Value.of(1));
    assertThat(cluster.lostWrites()).isEqualTo(1);
  }

  /**
   * PostgreSQL, pg_rewind: to bring an old primary server back online after failover as a standby
   * that follows the new primary.
   */
  @Test
  void theOldPrimaryFollowsTheNewOneAndDropsWhatThatLacks() {
    Cluster cluster = Cluster.of(3, 0, ASYNCHRONOUS);
    Client client = new Client(cluster);
    client.write(0, 1);
    cluster.pass(50);
    cluster.isolate(0);
    client.write(0, 2);
    cluster.pass(1_000);
    cluster.rejoin(0);
    cluster.pass(200);
    assertThat(cluster.member(0).state().role).isEqualTo(Role.STANDBY);
    assertThat(Client.value(client.read(0, Consistency.EVENTUAL))).isEqualTo(Value.of(1));
    assertThat(cluster.milestones()).contains("n0 demoted", "n0 rewound");
  }

  /** A backup that held what is to be dropped would bring it back. */
  @Test
  void nothingThatIsDroppedIsLeftInABackup() {
    for (int surplus = 1; surplus <= 8; surplus++) {
      Cluster cluster =
          Cluster.of(3, 0, Map.of("synchronous-standbys", "0", "backup-entries", "4"));
      Client client = new Client(cluster);
      cluster.pass(50);
      cluster.isolate(0);
      for (int value = 1; value <= surplus; value++) {
        client.write(0, value);
      }
      cluster.pause(0);
      cluster.pass(1_000);
      cluster.wake(0);
      cluster.rejoin(0);
      cluster.pass(200);
      assertThat(Client.value(client.read(0, Consistency.EVENTUAL)))
          .as("after %d writes", surplus)
          .isEqualTo(Value.NIL);
    }
  }

  /** pg_rewind needs the log back to the fork; without that, a base backup is taken. */
  @Test
  void aStandbyThatIsTooFarBehindGetsABaseBackup() {
    Cluster cluster = Cluster.of(3, 0, Map.of("backup-entries", "4", "retained-entries", "0"));
    Client client = new Client(cluster);
    cluster.isolate(2);
    for (int value = 1; value <= 20; value++) {
      client.write(0, value);
    }
    cluster.rejoin(2);
    cluster.pass(200);
    assertThat(cluster.milestones()).contains("n2 restored");
    assertThat(Client.value(client.read(2, Consistency.EVENTUAL))).isEqualTo(Value.of(20));
  }

  /**
   * Patroni, synchronous mode: will not promote a standby unless it is certain that the standby
   * contains all transactions that may have returned a successful commit status to client.
   */
  @Test
  void theStandbyWithAllAcknowledgedWritesIsPromoted() {
    Cluster cluster = Cluster.of(3, 0, Map.of());
    Client client = new Client(cluster);
    cluster.isolate(1);
    assertThat(Client.value(client.write(0, 1))).isEqualTo(Value.TRUE);
    cluster.crash(0);
    cluster.rejoin(1);
    cluster.pass(1_500);
    assertThat(cluster.primary()).isEqualTo(2);
    assertThat(Client.value(client.read(2, Consistency.LINEARIZABLE))).isEqualTo(Value.of(1));
  }

  /** The same: the system may be unavailable for writes even though some servers are available. */
  @Test
  @Large
  void nobodyIsPromotedWhoMayLackAWrite() {
    Cluster cluster = Cluster.of(5, 0, Map.of());
    new Client(cluster).write(0, 1);
    cluster.crash(0);
    cluster.crash(1);
    cluster.pass(3_000);
    assertThat(cluster.milestones()).doesNotContain("n2 promoted", "n3 promoted", "n4 promoted");
    cluster.start(1);
    cluster.pass(1_500);
    assertThat(cluster.primary()).isNotZero();
  }

  /** Patroni, maximum_lag_on_failover: the most a follower may lag to take part in the election. */
  @Test
  void aStandbyThatLacksTooMuchDoesNotTakeOver() {
    Cluster cluster = Cluster.of(3, 0, Map.of("synchronous-standbys", "0", "maximum-lag", "5"));
    Client client = new Client(cluster);
    cluster.stickDisk(1, true);
    cluster.isolate(2);
    for (int value = 1; value <= 20; value++) {
      client.write(0, value);
    }
    cluster.stickDisk(1, false);
    cluster.pass(200);
    cluster.crash(0);
    cluster.rejoin(2);
    cluster.pass(2_000);
    assertThat(cluster.primary()).isEqualTo(1);
  }

  /**
   * Patroni, the leader lock: a leader that cannot renew it demotes itself, so that there are no
   * two. Gray and Cheriton 1989: by its own clock, from the moment at which it asked.
   */
  @Test
  void aPrimaryThatWakesUpAfterItsLeaseDoesNotAnswer() {
    Cluster cluster = Cluster.of(3, 0, Map.of());
    Client client = new Client(cluster);
    client.write(0, 1);
    cluster.pause(0);
    cluster.pass(1_000);
    int next = cluster.primary();
    assertThat(Client.value(client.write(next, 2))).isEqualTo(Value.TRUE);
    cluster.isolate(0);
    cluster.wake(0);
    assertThat(client.read(0, Consistency.LINEARIZABLE)).isEqualTo(new Response.NotLeader(null));
    assertThat(client.write(0, 3)).isEqualTo(new Response.NotLeader(null));
  }

  /**
   * Patroni, DCS failsafe mode: a node may run as primary only if it can update the leader lock. So
   * without a majority of the machines with the lock, nobody leads, whatever members are up.
   */
  @Test
  void nobodyLeadsWithoutAMajorityOfTheCoordinators() {
    Cluster cluster = Cluster.of(3, 0, Map.of("coordinators", "3"));
    Client client = new Client(cluster);
    client.write(0, 1);
    cluster.crash(3);
    cluster.crash(0);
    cluster.pass(1_500);
    int next = cluster.primary();
    assertThat(next).isNotZero();
    cluster.crash(4);
    cluster.pass(1_500);
    assertThat(cluster.leading()).isEmpty();
    cluster.start(3);
    cluster.pass(1_500);
    assertThat(Client.value(client.read(cluster.primary(), Consistency.LINEARIZABLE)))
        .isEqualTo(Value.of(1));
  }

  /** MySQL 19.4.10: a semisynchronous source that reverted to asynchronous replication loses. */
  @Test
  void aDegradedPrimaryLosesWrites() {
    Cluster cluster = Cluster.of(3, 0, Map.of("when-alone", "degrade"));
    Client client = new Client(cluster);
    cluster.stickDisk(1, true);
    cluster.stickDisk(2, true);
    client.write(0, 1);
    cluster.pass(150);
    assertThat(cluster.member(0).primary().isDegraded()).isTrue();
    cluster.crash(0);
    cluster.crash(1);
    cluster.crash(2);
    cluster.stickDisk(1, false);
    cluster.stickDisk(2, false);
    cluster.start(1);
    cluster.start(2);
    cluster.pass(2_000);
    assertThat(cluster.lostWrites()).isEqualTo(1);
  }

  /** The same if the lease says so first: the standbys wait for the one that has all. */
  @Test
  void aPrimaryThatIsAloneByAgreementLosesNothing() {
    Cluster cluster = Cluster.of(2, 0, AGREEING);
    Client client = new Client(cluster);
    client.write(0, 1);
    cluster.crash(1);
    client.write(0, 2);
    cluster.pass(1_000);
    assertThat(cluster.member(0).primary().isDegraded()).isTrue();
    cluster.crash(0);
    cluster.start(1);
    cluster.pass(2_000);
    assertThat(cluster.leading()).isEmpty();
    cluster.start(0);
    cluster.pass(2_000);
    assertThat(cluster.primary()).isZero();
    assertThat(Client.value(client.read(0, Consistency.LINEARIZABLE))).isEqualTo(Value.of(2));
    cluster.crash(0);
    cluster.pass(2_000);
    assertThat(cluster.primary()).isEqualTo(1);
    assertThat(cluster.lostWrites()).isZero();
  }

  /**
   * MySQL 19.4.10: a failed source should not be used again as the source, since it may have
   * transactions that were not acknowledged by any replica.
   */
  @Test
  void whatTheOldPrimaryHadAloneIsDropped() {
    Cluster cluster = Cluster.of(3, 0, Map.of());
    Client client = new Client(cluster);
    cluster.isolate(0);
    assertThat(client.write(0, 7)).isNull();
    cluster.crash(0);
    cluster.pass(1_000);
    cluster.rejoin(0);
    cluster.start(0);
    cluster.pass(200);
    assertThat(Client.value(client.read(0, Consistency.EVENTUAL))).isEqualTo(Value.NIL);
    assertThat(cluster.primary()).isNotZero();
  }

  /** A write that is repeated after a failover has one effect: sessions are replicated too. */
  @Test
  void aRepeatedWriteHasOneEffectAfterAFailover() {
    Cluster cluster = Cluster.of(3, 0, Map.of("backup-entries", "4"));
    Client client = new Client(cluster);
    client.write(0, 1);
    assertThat(Client.value(client.compareAndSet(0, 1, 2))).isEqualTo(Value.TRUE);
    cluster.pass(50);
    cluster.crash(0);
    cluster.pass(1_000);
    Operation again = new Operation.CompareAndSet("x", Value.of(1), Value.of(2));
    assertThat(Client.value(client.repeat(cluster.primary(), again))).isEqualTo(Value.TRUE);
  }

  /** Patroni, patronictl switchover: the leader is shut down only when the candidate has all. */
  @Test
  void aSwitchoverLosesNothing() {
    Cluster cluster = Cluster.of(3, 0, ASYNCHRONOUS);
    Client client = new Client(cluster);
    client.write(0, 1);
    long ticket = cluster.ask(0, new Request.TransferLeadership(new NodeId(2)));
    cluster.pass(300);
    assertThat(cluster.reply(ticket)).isEqualTo(new Response.Done());
    assertThat(cluster.primary()).isEqualTo(2);
    assertThat(Client.value(client.read(2, Consistency.LINEARIZABLE))).isEqualTo(Value.of(1));
    assertThat(cluster.lostWrites()).isZero();
  }

  /**
   * PostgreSQL 26.3: if the primary server fails then the standby server should begin failover
   * procedures; PostgreSQL does not provide the software to identify a failure on the primary.
   */
  @Test
  void withoutAnAgentAnOperatorPromotesAStandby() {
    Cluster cluster = Cluster.of(1, 1, Map.of("failover", "operator"));
    Client client = new Client(cluster);
    client.write(0, 1);
    cluster.pass(50);
    cluster.crash(0);
    cluster.pass(2_000);
    assertThat(cluster.milestones()).doesNotContain("n1 promoted");
    long ticket = cluster.ask(1, new Request.TransferLeadership(new NodeId(1)));
    cluster.pass(100);
    assertThat(cluster.reply(ticket)).isEqualTo(new Response.Done());
    assertThat(Client.value(client.write(1, 2))).isEqualTo(Value.TRUE);
  }

  /**
   * PostgreSQL 26.3: if the old primary server restarts, you must have a mechanism for informing
   * the old primary that it is no longer the primary.
   */
  @Test
  void aPrimaryThatRestartsFindsItsSuccessor() {
    Cluster cluster = Cluster.of(1, 1, Map.of("failover", "operator"));
    cluster.crash(0);
    cluster.pass(200);
    cluster.ask(1, new Request.TransferLeadership(new NodeId(1)));
    cluster.pass(100);
    cluster.start(0);
    cluster.pass(500);
    assertThat(cluster.primary()).isEqualTo(1);
    assertThat(cluster.member(0).state().role).isEqualTo(Role.STANDBY);
  }

  /** The same: otherwise there are two primaries, and one of them loses what it acknowledged. */
  @Test
  void withoutThatThereAreTwoPrimaries() {
    Cluster cluster = Cluster.of(1, 1, Map.of("failover", "operator"));
    Client client = new Client(cluster);
    cluster.isolate(1);
    cluster.pass(200);
    cluster.ask(1, new Request.TransferLeadership(new NodeId(1)));
    cluster.pass(100);
    assertThat(cluster.member(0).leads()).isTrue();
    assertThat(cluster.member(1).leads()).isTrue();
    assertThat(Client.value(client.write(0, 1))).isEqualTo(Value.TRUE);
    cluster.rejoin(1);
    cluster.pass(500);
    assertThat(cluster.primary()).isEqualTo(1);
    assertThat(Client.value(client.read(0, Consistency.EVENTUAL))).isEqualTo(Value.NIL);
  }

  /**
   * Nobody yields to an epoch whose primary may forget it: all would wait for that one for ever.
   */
  @Test
  void aPromotionThatIsNotOnDiskDisturbsNobody() {
    Cluster cluster = Cluster.of(3, 0, Map.of("failover", "operator"));
    cluster.isolate(1);
    cluster.pass(200);
    cluster.stickDisk(1, true);
    cluster.ask(1, new Request.TransferLeadership(new NodeId(1)));
    cluster.rejoin(1);
    cluster.pass(50);
    cluster.crash(1);
    cluster.stickDisk(1, false);
    cluster.start(1);
    cluster.pass(1_000);
    assertThat(cluster.primary()).isZero();
  }

  /** One server has nobody to wait for, and keeps all that it acknowledged. */
  @Test
  void aSingleServerGoesOnWhereItWas() {
    for (String failover : new String[] {"lease", "operator", "none"}) {
      Cluster cluster = Cluster.of(1, 0, Map.of("failover", failover));
      Client client = new Client(cluster);
      client.write(0, 1);
      cluster.crash(0);
      cluster.start(0);
      cluster.settle();
      assertThat(Client.value(client.read(0, Consistency.LINEARIZABLE)))
          .as(failover)
          .isEqualTo(Value.of(1));
    }
  }
}
