package dev.synod.protocols.leaderless;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.history.Value;
import dev.synod.protocols.leaderless.LeaderlessMessage.Inventory;
import dev.synod.protocols.leaderless.LeaderlessMessage.Rows;
import dev.synod.protocols.leaderless.LeaderlessMessage.Store;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** What the manuals of real engines promise, and what they warn of. */
class LeaderlessManualTest {

  private static final Value ONE = Value.of(1);
  private static final Value TWO = Value.of(2);

  private static Value both(long one, long other) {
    return new Value.Sequence(List.of(Value.of(one), Value.of(other)));
  }

  @Nested
  class Quorums {

    /** Cassandra, Dynamo: "if W + R > RF, reads and writes overlap". */
    @Test
    void aReadSeesWhatWasAcknowledged() {
      ManualCluster cluster = ManualCluster.of(3);
      cluster.isolate(2);
      assertThat(cluster.client(0).write("k", 1)).isTrue();

      cluster.isolate(0);

      assertThat(cluster.client(2).read("k")).isEqualTo(ONE);
    }

    /** Riak, Eventual Consistency: with R = 1 a read may find a copy that was not updated. */
    @Test
    void smallQuorumsReadWhatIsOld() {
      ManualCluster cluster = ManualCluster.of(3, "read-quorum=1", "write-quorum=1");
      cluster.isolate(2);
      assertThat(cluster.client(0).write("k", 1)).isTrue();
      assertThat(cluster.client(2).read("k")).isEqualTo(Value.NIL);

      cluster.isolate();
      cluster.compare();

      assertThat(cluster.client(2).read("k")).isEqualTo(ONE);
    }

    /** Cassandra, Dynamo: LOCAL_QUORUM waits for the replicas of the coordinator's data centre. */
    @Test
    void localQuorumsDoNotMeetThoseOfOtherRegions() {
      ManualCluster cluster = ManualCluster.of(4, 2, "copies=4", "quorums=local");
      cluster.lose(message -> message.from() % 2 != message.to() % 2);

      assertThat(cluster.client(0).write("k", 1)).isTrue();
      assertThat(cluster.client(2).read("k")).isEqualTo(ONE);
      assertThat(cluster.client(1).read("k")).isEqualTo(Value.NIL);
    }

    /** Cassandra, Dynamo: EACH_QUORUM needs a majority in each data centre. */
    @Test
    void quorumsOfEachRegionWaitForAll() {
      ManualCluster cluster = ManualCluster.of(4, 2, "copies=4", "quorums=each");
      assertThat(cluster.client(0).write("k", 1)).isTrue();
      assertThat(cluster.client(1).read("k")).isEqualTo(ONE);

      cluster.lose(message -> message.from() % 2 != message.to() % 2);

      assertThat(cluster.client(0).write("k", 2)).isFalse();
    }

    /** Cassandra, Storage Engine: with commitlog_sync: batch a write waits for the disk. */
    @Test
    void aWriteCountsWhereTheDiskHasIt() {
      ManualCluster cluster = ManualCluster.of(3);
      Client client = cluster.client(0);
      cluster.stick(1, true);
      cluster.stick(2, true);

      assertThat(client.write("k", 1)).isFalse();
    }
  }

  @Nested
  class LastWriter {

    /** Jepsen, Cassandra: "last write wins" is whatever clock was ahead. */
    @Test
    void anAcknowledgedWriteIsLostToAClockThatIsAhead() {
      ManualCluster cluster = ManualCluster.of(3);
      cluster.clock(0, 60_000);
      assertThat(cluster.client(0).write("k", 1)).isTrue();

      assertThat(cluster.client(1).write("k", 2)).isTrue();

      assertThat(cluster.client(1).read("k")).isEqualTo(ONE);
    }

    /** Kulkarni et al., OPODIS 2014, theorem 1: what happened before has a lower timestamp. */
    @Test
    void hybridClocksKeepTheWriteOfWhoHadReadTheOther() {
      ManualCluster cluster = ManualCluster.of(3, "conflicts=hybrid-clocks");
      cluster.clock(0, 60_000);
      cluster.lose(message -> message.to() == 1 && message.message() instanceof Store);
      assertThat(cluster.client(0).write("k", 1)).isTrue();
      Client client = cluster.client(1);
      assertThat(client.read(2, "k")).isEqualTo(ONE);

      cluster.isolate();
      assertThat(client.write("k", 2)).isTrue();

      assertThat(client.read("k")).isEqualTo(TWO);
    }

    /** Writes of one coordinator keep their order, also while its clock stands still. */
    @Test
    void twoWritesAtOneInstantHaveAnOrder() {
      ManualCluster cluster = ManualCluster.of(3);
      Client client = cluster.client(0);
      assertThat(client.write("k", 1)).isTrue();
      assertThat(client.write("k", 2)).isTrue();

      assertThat(client.read("k")).isEqualTo(TWO);
    }

    /** DataStax, WriteTimeoutException: a copy may have the write; there is no rollback. */
    @Test
    void aWriteThatFailedMayAppearLater() {
      ManualCluster cluster = ManualCluster.of(3);
      cluster.isolate(0);
      assertThat(cluster.client(0).write("k", 1)).isFalse();
      assertThat(cluster.client(1).read("k")).isEqualTo(Value.NIL);

      cluster.isolate();

      assertThat(cluster.client(1).read("k")).isEqualTo(ONE);
    }
  }

  /** Cassandra, Read repair: blocking, or none. */
  @Nested
  class ReadRepair {

    /** A write has reached member 0 only. */
    private static ManualCluster partlyWritten(String mode) {
      ManualCluster cluster = ManualCluster.of(3, "read-repair=" + mode, "hinted-handoff=false");
      cluster.isolate(0);
      assertThat(cluster.client(0).write("k", 1)).isFalse();
      return cluster;
    }

    /** "In 2 successive quorum reads the 2nd one won't get something older than the 1st one." */
    @Test
    void readsOfQuorumsDoNotGoBack() {
      ManualCluster cluster = partlyWritten("blocking");
      cluster.isolate(2);
      assertThat(cluster.client(1).read("k")).isEqualTo(ONE);

      cluster.isolate(0);

      assertThat(cluster.client(1).read("k")).isEqualTo(ONE);
    }

    @Test
    void withoutRepairTheyDo() {
      ManualCluster cluster = partlyWritten("none");
      cluster.lose(message -> message.message() instanceof Store);
      assertThat(cluster.client(1).read("k")).isEqualTo(ONE);

      cluster.isolate(0);

      assertThat(cluster.client(1).read("k")).isEqualTo(Value.NIL);
    }

    /** "A response is not returned to the client until the read repair has completed." */
    @Test
    void aBlockingRepairIsWaitedFor() {
      ManualCluster blocking = partlyWritten("blocking");
      blocking.lose(message -> message.message() instanceof Store);
      assertThat(blocking.client(1).read("k")).isNull();

      ManualCluster background = partlyWritten("background");
      background.lose(message -> message.message() instanceof Store);
      assertThat(background.client(1).read("k")).isEqualTo(ONE);
    }
  }

  /** Cassandra, Tombstones: data come back if no repair ran within gc_grace_seconds. */
  @Nested
  class Deletions {

    /** Member 2 has missed the deletion. */
    private static ManualCluster deletedElsewhere() {
      ManualCluster cluster = ManualCluster.of(3, "grace-seconds=10", "hinted-handoff=false");
      Client client = cluster.client(0);
      assertThat(client.write("k", 1)).isTrue();
      cluster.isolate(2);
      assertThat(client.delete("k")).isTrue();
      assertThat(client.read("k")).isEqualTo(Value.NIL);
      cluster.retry();
      return cluster;
    }

    @Test
    void whatWasDeletedComesBackWhenCopiesForgetThatTooEarly() {
      ManualCluster cluster = deletedElsewhere();
      cluster.pass(11_000);
      cluster.compare();

      cluster.isolate();
      cluster.compare();

      assertThat(cluster.client(0).read("k")).isEqualTo(ONE);
    }

    @Test
    void itStaysAwayWhenAllKnowOfItInTime() {
      ManualCluster cluster = deletedElsewhere();
      cluster.isolate();
      cluster.compare();
      cluster.pass(11_000);
      cluster.compare();
      cluster.sent();

      cluster.compare();

      assertThat(cluster.client(0).read("k")).isEqualTo(Value.NIL);
      assertThat(cluster.sent()).noneMatch(sent -> sent.message() instanceof Rows);
    }
  }

  /** Riak, Conflict Resolution and Causal Context. */
  @Nested
  class Siblings {

    @Test
    void writesThatDoNotKnowOfEachOtherAreBothKept() {
      ManualCluster cluster = ManualCluster.of(3, "conflicts=keep");
      assertThat(cluster.client(0).write("k", 1)).isTrue();
      assertThat(cluster.client(1).write("k", 2)).isTrue();

      assertThat(cluster.client(2).read("k")).isEqualTo(both(1, 2));
    }

    @Test
    void whoHasReadThemReplacesThem() {
      ManualCluster cluster = ManualCluster.of(3, "conflicts=keep");
      cluster.client(0).write("k", 1);
      cluster.client(1).write("k", 2);
      Client client = cluster.client(2);
      client.read("k");

      assertThat(client.write("k", 3)).isTrue();

      assertThat(cluster.client(0).read("k")).isEqualTo(Value.of(3));
    }

    /** What was written since the context was read stays. */
    @Test
    void anOldContextReplacesNoMoreThanItHolds() {
      ManualCluster cluster = ManualCluster.of(3, "conflicts=keep");
      Client client = cluster.client(0);
      client.write("k", 1);
      Client other = cluster.client(0);
      other.read("k");
      other.write("k", 2);

      assertThat(client.write("k", 3)).isTrue();

      assertThat(client.read("k")).isEqualTo(both(3, 2));
    }

    @Test
    void aSessionReplacesItsOwnWrite() {
      ManualCluster cluster = ManualCluster.of(3, "conflicts=keep");
      Client client = cluster.client(0);
      client.write("k", 1);
      client.write("k", 2);

      assertThat(client.read("k")).isEqualTo(TWO);
    }

    /** Riak KV, issue 679: events of a coordinator that forgets its counter are taken for old. */
    @Test
    void aWriteLeavesItsCoordinatorWhenThatCannotForgetIt() {
      ManualCluster cluster = ManualCluster.of(3, "conflicts=keep");
      Client client = cluster.client(0);
      cluster.stick(0, true);
      assertThat(client.write("k", 1)).isFalse();
      cluster.crash(0);
      cluster.stick(0, false);
      cluster.start(0);

      assertThat(cluster.client(1).read("k")).isEqualTo(Value.NIL);
      assertThat(cluster.client(0).write("k", 2)).isTrue();
      assertThat(cluster.client(1).read("k")).isEqualTo(TWO);
    }
  }

  @Nested
  class HintedHandoff {

    /** Cassandra, Hints: coordinators replay hints when a replica is back. */
    @Test
    void aCopyGetsWhatWasWrittenWhileItWasAway() {
      ManualCluster cluster = ManualCluster.of(3);
      cluster.isolate(2);
      assertThat(cluster.client(0).write("k", 1)).isTrue();
      cluster.retry();

      cluster.lose(message -> message.message() instanceof Inventory);
      cluster.compare();

      assertThat(cluster.held(2, "k")).isEqualTo(ONE);
    }

    /** Cassandra, Hints: they do not count for any consistency level but ANY. */
    @Test
    void aHintDoesNotCountInAStrictQuorum() {
      ManualCluster cluster = ManualCluster.of(3);
      cluster.isolate(1, 2);

      assertThat(cluster.client(0).write("k", 1)).isFalse();
    }

    /** Dynamo, section 4.6: "read and write operations are performed on the first N healthy". */
    @Test
    void othersStandInForCopiesThatAreAway() {
      ManualCluster cluster = ManualCluster.of(5, "sloppy=yes");
      List<Integer> preferred = cluster.preferred("k");
      List<Integer> copies = preferred.subList(0, 3);
      cluster.lose(message -> copies.contains(message.from()) != copies.contains(message.to()));

      assertThat(cluster.client(preferred.get(3)).write("k", 1)).isTrue();
      assertThat(cluster.client(preferred.get(4)).read("k")).isEqualTo(ONE);
      // Riak, Eventual Consistency: such quorums need not have a member in common.
      assertThat(cluster.client(preferred.get(0)).read("k")).isEqualTo(Value.NIL);

      cluster.isolate();
      cluster.compare();
      assertThat(cluster.client(preferred.get(0)).read("k")).isEqualTo(ONE);
    }
  }

  /** Dynamo, section 4.7: hash trees reduce what is transferred to what differs. */
  @Nested
  class AntiEntropy {

    @Test
    void copiesExchangeWhatDiffersAndNothingElse() {
      ManualCluster cluster = ManualCluster.of(3, "hinted-handoff=false");
      Client client = cluster.client(0);
      for (int key = 0; key < 500; key++) {
        client.write("k" + key, key);
      }
      cluster.isolate(2);
      client.write("k7", 1_000);
      cluster.retry();
      cluster.isolate();
      cluster.sent();

      cluster.compare();

      assertThat(cluster.held(2, "k7")).isEqualTo(Value.of(1_000));
      assertThat(cluster.sent().stream().filter(sent -> sent.message() instanceof Rows))
          .hasSizeBetween(1, 2);
      cluster.compare();
      assertThat(cluster.sent())
          .noneMatch(sent -> sent.message() instanceof Inventory)
          .hasSizeLessThan(10);
    }
  }
}
