package dev.synod.protocols.partitioned;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.guarantee.Consistency;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Value;
import dev.synod.core.protocol.Request;
import dev.synod.core.protocol.Response;
import dev.synod.core.protocol.SessionToken;
import dev.synod.protocols.store.PrefixOperations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * What is written about stores that move keys between groups: the exercise of MIT 6.5840 (Lab 5,
 * 2025, "Lab"), MongoDB's description of its sharding ("Sharding Internals", src/mongo/db/s/README
 * .md, "MongoDB") and the specification of Redis Cluster ("Redis").
 */
class PartitionedPaperTest {

  /** One slot, so that each move moves all keys. */
  private static final Map<String, Long> ONE_SLOT = Map.of("slots", 1L);

  /** Nothing moves by itself for a long time. */
  private static final Map<String, Long> STILL =
      Map.of("slots", 1L, "election-timeouts-between-moves", 100_000L);

  /** Redis, "Redirection and resharding": a client may send queries to every node. */
  @Test
  void aClientMayAskAnyNodeForAnyKey() {
    Cluster cluster = new Cluster(5, Map.of("groups", 5L, "slots", 16L));
    for (int key = 0; key < 20; key++) {
      assertThat(cluster.write(key % 5, "k" + key, key)).isEqualTo(Value.TRUE);
    }
    for (int key = 0; key < 20; key++) {
      assertThat(cluster.read((key + 2) % 5, "k" + key)).isEqualTo(Value.of(key));
    }
  }

  /** Lab, introduction: the configuration changes, and clients go on as if there were one copy. */
  @Test
  void whatWasWrittenIsThereWhereverTheSlotGoes() {
    Cluster cluster = new Cluster(3, ONE_SLOT);
    for (int round = 1; round <= 6; round++) {
      cluster.write(round % 3, "k", round);
      cluster.awaitMoves(1);
      for (int node = 0; node < 3; node++) {
        assertThat(cluster.read(node, "k")).isEqualTo(Value.of(round));
      }
    }
  }

  /** Lab, part A: a group that froze a shard refuses it, though a client does not know yet. */
  @Test
  void aGroupRefusesASlotFromThePositionAtWhichItGaveItAway() {
    Cluster cluster = new Cluster(3, ONE_SLOT);
    cluster.awaitMoves(1);
    int slot = cluster.config().slot("k");
    SlotOwner old = cluster.owner(slot);
    cluster.awaitMoves(1);
    Value result =
        cluster.command(
            old.group(),
            new Operation.Transaction(
                List.of(
                    PrefixOperations.expect(StoreKeys.claim(slot), SlotClaim.held(old.move())),
                    new Operation.Write(StoreKeys.section(slot) + "k", Value.of(2)))));
    assertThat(result).isEqualTo(new Value.Sequence(List.of(Value.FALSE)));
  }

  /**
   * MongoDB, "Versioning updates": a router whose version is old is told so, refreshes and tries
   * again.
   */
  @Test
  void aNodeWithAnOldTableFindsTheNewGroup() {
    Cluster cluster = new Cluster(3, ONE_SLOT);
    cluster.lose(sent -> sent.message() instanceof PartitionedMessage.Taken);
    cluster.write(0, "k", 1);
    cluster.awaitMoves(1);
    for (int node = 0; node < 3; node++) {
      assertThat(cluster.write(node, "k", 10 + node)).isEqualTo(Value.TRUE);
      assertThat(cluster.read((node + 1) % 3, "k")).isEqualTo(Value.of(10 + node));
    }
  }

  /** Lab, part B: another controller completes what one began that failed. */
  @ParameterizedTest
  @EnumSource(PartitionedMilestone.class)
  void aMoveIsCompletedThoughItsCoordinatorCrashes(PartitionedMilestone milestone) {
    Cluster cluster = new Cluster(3, ONE_SLOT);
    cluster.write(0, "k", 7);
    cluster.crashAt(milestone.kind());
    cluster.awaitMoves(2);
    cluster.restart();
    cluster.awaitMoves(2);
    for (int node = 0; node < 3; node++) {
      assertThat(cluster.read(node, "k")).isEqualTo(Value.of(7));
    }
  }

  /** Lab, part C: a controller that was cut off may go on with steps of the past. */
  @Test
  void aStepOfAnOldMoveChangesNothing() {
    Cluster cluster = new Cluster(3, ONE_SLOT);
    cluster.write(0, "k", 1);
    cluster.awaitMoves(2);
    List<PartitionedMessage.Ask> steps = new ArrayList<>();
    for (Cluster.Sent sent : cluster.sent) {
      if (sent.message() instanceof PartitionedMessage.Ask ask
          && ask.request() instanceof Request.Operate operate
          && operate.operation() instanceof Operation.Transaction) {
        steps.add(ask);
      }
    }
    cluster.write(0, "k", 2);
    for (PartitionedMessage.Ask step : steps) {
      cluster.command(step.group(), ((Request.Operate) step.request()).operation());
      assertThat(cluster.read(1, "k")).isEqualTo(Value.of(2));
    }
    cluster.awaitMoves(2);
    assertThat(cluster.read(2, "k")).isEqualTo(Value.of(2));
  }

  /** Lab, part A: a client that repeats a request must not have it carried out twice. */
  @Test
  void aCommandHasOneEffectThoughItsAnswerIsLostAndItsSlotMoves() {
    Cluster cluster = new Cluster(3, ONE_SLOT);
    long session = cluster.open(0);
    cluster.write(0, "k", 1);
    int moves = (int) cluster.count(PartitionedMilestone.SLOT_TAKEN);
    cluster.lose(sent -> sent.to() == 0 && sent.message() instanceof PartitionedMessage.Reply);
    long ticket =
        cluster.ask(0, Cluster.operate(session, 1, new Operation.Append("list", Value.of(1))));
    cluster.run(700);
    cluster.lose(sent -> false);
    cluster.await(() -> cluster.count(PartitionedMilestone.SLOT_TAKEN) > moves + 1);
    cluster.run(1_000);
    assertThat(ticket).isPositive();
    assertThat(cluster.read(1, "list")).isEqualTo(new Value.Sequence(List.of(Value.of(1))));
  }

  /** MongoDB, "Orphaned range deletion": the donor does not keep what it gave away. */
  @Test
  void theOldGroupRemovesWhatItGaveAway() {
    Cluster cluster = new Cluster(3, ONE_SLOT);
    cluster.write(0, "k", 1);
    cluster.awaitMoves(1);
    cluster.run(100);
    int slot = cluster.config().slot("k");
    String key = StoreKeys.section(slot) + "k";
    int owner = cluster.owner(slot).group();
    for (int node = 0; node < 3; node++) {
      assertThat(cluster.copy(node, owner, key)).isEqualTo(Value.of(1));
      assertThat(cluster.copy(node, 1 - owner, key)).isEqualTo(Value.NIL);
    }
  }

  /** MongoDB, "Orphan filtering": what lies about on a shard is no answer to a read. */
  @Test
  void aSessionSeesItsWriteAtACopyThatHasNotHeardOfTheMove() {
    Cluster cluster = new Cluster(3, ONE_SLOT);
    cluster.write(0, "k", 1);
    cluster.awaitMoves(1);
    cluster.lose(sent -> sent.to() == 2 && sent.from() != 2);
    cluster.awaitMoves(1);
    long session = cluster.open(0);
    Response written =
        cluster.request(0, Cluster.operate(session, 1, new Operation.Write("k", Value.of(2))));
    SessionToken seen = ((Response.Answered) written).seen();

    assertThat(relaxed(cluster, SessionToken.NOTHING)).isEqualTo(Value.of(1));
    long ticket = cluster.ask(2, relaxedRead(seen));
    cluster.lose(sent -> false);
    cluster.run(1_000);
    assertThat(Cluster.result(cluster.reply(ticket))).isEqualTo(Value.of(2));
  }

  private static Value relaxed(Cluster cluster, SessionToken seen) {
    return Cluster.result(cluster.request(2, relaxedRead(seen)));
  }

  private static Request relaxedRead(SessionToken seen) {
    return new Request.Operate(
        0, 1, 0, seen, new Operation.Read("k"), Consistency.READ_YOUR_WRITES);
  }

  /** Redis, "Implemented subset": operations of several keys need them to be in one place. */
  @Test
  void operationsOfSeveralKeysAreRefused() {
    Cluster cluster = new Cluster(3, STILL);
    Operation both =
        new Operation.Transaction(List.of(new Operation.Read("a"), new Operation.Read("b")));
    assertThat(cluster.request(0, Cluster.operate(cluster.open(0), 1, both)))
        .isInstanceOf(Response.Refused.class);
  }
}
