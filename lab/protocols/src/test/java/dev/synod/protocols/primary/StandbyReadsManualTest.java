package dev.synod.protocols.primary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.guarantee.Consistency;
import dev.synod.core.guarantee.Guarantee;
import dev.synod.core.history.Value;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Response;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * What the manual of PostgreSQL 18 (26.4, Hot Standby) says of reads on standbys, and which levels
 * are promised of which configuration.
 */
class StandbyReadsManualTest {

  private static final Response AT_THE_PRIMARY = new Response.NotLeader(new NodeId(0));

  /**
   * 26.4.1: the data on the standby takes some time to arrive from the primary server, so there
   * will be a measurable delay between primary and standby.
   */
  @Test
  void aStandbyMayAnswerWithOldData() {
    Cluster cluster = Cluster.of(3, 0, Map.of());
    Client client = new Client(cluster);
    cluster.isolate(2);
    client.write(0, 1);
    assertThat(Client.value(client.read(2, Consistency.EVENTUAL))).isEqualTo(Value.NIL);
    cluster.rejoin(2);
    cluster.pass(100);
    assertThat(Client.value(client.read(2, Consistency.EVENTUAL))).isEqualTo(Value.of(1));
  }

  /** 26.4.1: the standby is eventually consistent with the primary: it never promises more. */
  @Test
  void aStandbySendsLinearizableReadsOn() {
    Cluster cluster = Cluster.of(3, 0, Map.of());
    assertThat(new Client(cluster).read(2, Consistency.LINEARIZABLE)).isEqualTo(AT_THE_PRIMARY);
  }

  /** Terry et al. 1994: a server answers a session only if it has what that has seen. */
  @Test
  void aStandbySendsASessionOnThatHasSeenMore() {
    Cluster cluster = Cluster.of(3, 0, Map.of());
    Client client = new Client(cluster);
    cluster.isolate(2);
    client.write(0, 1);
    assertThat(client.read(2, Consistency.READ_YOUR_WRITES)).isEqualTo(AT_THE_PRIMARY);
    cluster.rejoin(2);
    cluster.pass(100);
    assertThat(Client.value(client.read(2, Consistency.READ_YOUR_WRITES))).isEqualTo(Value.of(1));
  }

  /** A bound on age is kept by standbys that heard of the primary not longer ago than that. */
  @Test
  void aStandbyKnowsHowOldItsDataMayBe() {
    Cluster cluster = Cluster.of(3, 0, Map.of());
    Client client = new Client(cluster);
    client.write(0, 1);
    cluster.pass(50);
    long age = 50 * Cluster.MILLI;
    assertThat(Client.value(client.read(2, Consistency.EVENTUAL, age))).isEqualTo(Value.of(1));
    cluster.isolate(2);
    cluster.pass(55);
    assertThat(client.read(2, Consistency.EVENTUAL, age)).isEqualTo(AT_THE_PRIMARY);
  }

  /** A primary that may have been replaced cannot tell how old anything is. */
  @Test
  void aStandbyOfAPrimaryWithoutALeaseKnowsNothingOfAges() {
    Cluster cluster = Cluster.of(5, 0, Map.of("synchronous-standbys", "2"));
    Client client = new Client(cluster);
    client.write(0, 1);
    cluster.pass(50);
    cluster.cutOff(0, 1);
    cluster.pass(1_000);
    assertThat(Client.value(client.write(cluster.primary(), 2))).isEqualTo(Value.TRUE);
    assertThat(new Client(cluster).read(1, Consistency.EVENTUAL, 100 * Cluster.MILLI))
        .isEqualTo(AT_THE_PRIMARY);
  }

  @Test
  void promisesDependOnTheConfiguration() {
    assertThat(promised(3, Map.of()))
        .contains(Consistency.LINEARIZABLE, Guarantee.BOUNDED_STALENESS);
    assertThat(promised(3, Map.of("failover", "operator")))
        .contains(Consistency.SEQUENTIAL)
        .doesNotContain(Consistency.LINEARIZABLE, Guarantee.BOUNDED_STALENESS);
    for (Map<String, String> losing :
        java.util.List.of(Map.of("synchronous-standbys", "0"), Map.of("when-alone", "degrade"))) {
      assertThat(promised(3, losing))
          .contains(Consistency.EVENTUAL)
          .doesNotContain(Consistency.READ_YOUR_WRITES, PrimaryInvariants.ACKNOWLEDGED_KEPT);
    }
    assertThat(promised(1, Map.of())).contains(Consistency.LINEARIZABLE);
  }

  private static java.util.List<Guarantee> promised(int voters, Map<String, String> options) {
    return Cluster.configured(voters, 0, options).guarantees();
  }
}
