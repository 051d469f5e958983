package dev.synod.protocols.multileader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.guarantee.Consistency;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Value;
import dev.synod.core.protocol.Response;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * What the manuals of engines with several leaders promise and warn of, in substance. Members 0 and
 * 1 are in one region each.
 */
class MultiLeaderManualTest {

  private static final Map<String, String> KEEP = Map.of("conflicts", "keep");
  private static final Map<String, String> SETS = Map.of("conflicts", "merge");
  private static final Map<String, String> COUNTERS =
      Map.of("conflicts", "merge", "content", "counters");

  private static Operation read(String key) {
    return new Operation.Read(key);
  }

  private static Operation write(String key, long value) {
    return new Operation.Write(key, Value.of(value));
  }

  private static Operation apply(String key, String function, long value) {
    return new Operation.Apply(key, function, Value.of(value));
  }

  private static Value values(long... numbers) {
    return new Value.Sequence(Arrays.stream(numbers).mapToObj(Value::of).toList());
  }

  /**
   * DynamoDB, Multi-Region eventual consistency: applications read and write each replica
   * independently; a change is copied to the others afterwards, and reads there may be older.
   */
  @Test
  void aRegionAnswersAloneAndOthersHearLater() {
    Regions regions = Regions.of(Map.of(), "east", "west");
    assertThat(new SessionClient(regions).get(0, write("x", 1), 0)).isEqualTo(Value.TRUE);
    assertThat(new SessionClient(regions).get(1, read("x"), 1)).isEqualTo(Value.NIL);
    regions.settle();
    assertThat(new SessionClient(regions).get(1, read("x"), 1)).isEqualTo(Value.of(1));
  }

  /** The same: changes that have not reached a replica are replicated after it recovers. */
  @Test
  void whatWasLostOnTheWayIsMadeUpFor() {
    Regions regions = Regions.of(Map.of(), "east", "west");
    SessionClient writer = new SessionClient(regions);
    for (long value = 1; value <= 20; value++) {
      writer.get(0, write("x", value), 0);
    }
    writer.get(0, write("y", 1), 0);
    regions.drop(sent -> true);
    regions.rounds();
    assertThat(new SessionClient(regions).get(1, read("x"), 1)).isEqualTo(Value.of(20));
    assertThat(new SessionClient(regions).get(1, read("y"), 1)).isEqualTo(Value.of(1));
  }

  /** The same: the version with the latest timestamp wins, and the replicas converge to it. */
  @Test
  void ofTwoWritesTheLaterOneWinsEverywhere() {
    Regions regions = Regions.of(Map.of(), "east", "west");
    regions.advance(1, 5_000_000);
    new SessionClient(regions).get(1, write("x", 2), 1);
    new SessionClient(regions).get(0, write("x", 1), 0);
    regions.settle();
    assertThat(new SessionClient(regions).get(0, read("x"), 0)).isEqualTo(Value.of(2));
    assertThat(new SessionClient(regions).get(1, read("x"), 1)).isEqualTo(Value.of(2));
  }

  /**
   * EDB Postgres Distributed, Preparing your cluster for conflicts: if one node's clock runs fast,
   * its changes can win over newer changes from other nodes. Not over those of who has seen them.
   */
  @Test
  void aFastClockWinsOnlyOverWhoHasNotSeenItsWrite() {
    Regions regions = Regions.of(Map.of(), "east", "west");
    regions.advance(1, 3_600_000_000_000L);
    new SessionClient(regions).get(1, write("x", 1), 1);
    new SessionClient(regions).get(0, write("x", 2), 0);
    regions.settle();
    SessionClient reader = new SessionClient(regions);
    assertThat(reader.get(0, read("x"), 0)).isEqualTo(Value.of(1));
    reader.get(0, write("x", 3), 0);
    regions.settle();
    assertThat(new SessionClient(regions).get(1, read("x"), 1)).isEqualTo(Value.of(3));
  }

  /** Redis, Sets in Active-Active databases: a removal removes only what it has already seen. */
  @Test
  void anAdditionWinsOverARemovalThatHasNotSeenIt() {
    Regions regions = Regions.of(SETS, "east", "west");
    SessionClient east = new SessionClient(regions);
    east.get(0, apply("s", "add", 1), 0);
    east.get(0, apply("s", "add", 2), 0);
    regions.settle();
    new SessionClient(regions).get(1, apply("s", "add", 1), 1);
    east.get(0, apply("s", "remove", 1), 0);
    east.get(0, apply("s", "remove", 2), 0);
    regions.settle();
    assertThat(new SessionClient(regions).get(0, read("s"), 0)).isEqualTo(values(1));
    assertThat(new SessionClient(regions).get(1, read("s"), 1)).isEqualTo(values(1));
  }

  /**
   * Cassandra, Tombstones: a node that missed a deletion can bring the data back once the tombstone
   * is gone. Here there are none, and a vector says what was removed.
   */
  @Test
  void whatWasRemovedDoesNotComeBackFromAMemberThatMissedIt() {
    Regions regions = Regions.of(SETS, "east", "west");
    SessionClient east = new SessionClient(regions);
    east.get(0, apply("s", "add", 1), 0);
    regions.settle();
    east.get(0, apply("s", "remove", 1), 0);
    regions.drop(sent -> true);
    new SessionClient(regions).get(1, apply("s", "add", 2), 1);
    regions.drop(sent -> true);
    regions.rounds();
    assertThat(new SessionClient(regions).get(0, read("s"), 0)).isEqualTo(values(2));
    assertThat(new SessionClient(regions).get(1, read("s"), 1)).isEqualTo(values(2));
  }

  /** Redis, Strings as counters: conflicting additions of all instances add up, each once. */
  @Test
  void countersAddUpHoweverOftenTheyAreCompared() {
    Regions regions = Regions.of(COUNTERS, "east", "west");
    new SessionClient(regions).get(0, apply("c", "add", 7), 0);
    new SessionClient(regions).get(1, apply("c", "add", 3), 1);
    regions.rounds();
    new SessionClient(regions).get(1, apply("c", "add", -4), 1);
    regions.drop(sent -> true);
    regions.rounds();
    assertThat(new SessionClient(regions).get(0, read("c"), 0)).isEqualTo(Value.of(6));
    assertThat(new SessionClient(regions).get(1, read("c"), 1)).isEqualTo(Value.of(6));
  }

  /** CouchDB, Replication and conflict model: both versions exist on both sides, until resolved. */
  @Test
  void whatWasWrittenAtTheSameTimeIsKeptUntilSomebodyWhoHasReadItWrites() {
    Regions regions = Regions.of(KEEP, "east", "west");
    new SessionClient(regions).get(0, write("x", 1), 0);
    new SessionClient(regions).get(1, write("x", 2), 1);
    regions.settle();
    SessionClient reader = new SessionClient(regions);
    assertThat(reader.get(0, read("x"), 0)).isEqualTo(values(1, 2));
    assertThat(new SessionClient(regions).get(1, read("x"), 1)).isEqualTo(values(1, 2));
    reader.get(0, write("x", 3), 0);
    regions.settle();
    assertThat(new SessionClient(regions).get(1, read("x"), 1)).isEqualTo(Value.of(3));
  }

  /**
   * Preguiça et al., Dotted Version Vectors, section 3: of two clients' writes by one server
   * neither may be lost, and a client replaces its own value without reading it first.
   */
  @Test
  void clientsOfOneMemberDoNotReplaceWhatTheyHaveNotSeen() {
    Regions regions = Regions.of(KEEP, "east");
    SessionClient one = new SessionClient(regions);
    SessionClient other = new SessionClient(regions);
    one.get(0, write("x", 1), 0);
    other.get(0, write("x", 2), 0);
    one.get(0, write("x", 3), 0);
    other.get(0, write("x", 4), 0);
    assertThat(new SessionClient(regions).get(0, read("x"), 0)).isEqualTo(values(3, 4));
  }

  /**
   * Azure Cosmos DB, Session consistency: the replica validates whether it has made progress until
   * the session token, and a read that finds none elsewhere fails.
   */
  @Test
  void whoMovesToARegionThatIsBehindWaitsAndIsSentAway() {
    Regions regions = Regions.of(Map.of(), "east", "west");
    SessionClient moving = new SessionClient(regions);
    moving.get(0, write("x", 1), 0);
    long waits = moving.ask(1, read("x"));
    regions.settle(sent -> sent.from() == 1 && sent.to() == 1);
    assertThat(regions.answer(waits)).isNull();
    regions.settle();
    assertThat(moving.take(waits)).isEqualTo(Value.of(1));

    moving.get(0, write("x", 2), 0);
    long inVain = moving.ask(1, read("x"));
    regions.settle(sent -> sent.from() == 1 && sent.to() == 1);
    regions.advance(1, 2 * Regions.TIMEOUT);
    regions.round(1);
    assertThat(regions.answer(inVain)).isInstanceOf(Response.Refused.class);
  }

  /** Who asks for eventual consistency does not wait. */
  @Test
  void anEventualReadReturnsWhatIsThere() {
    Regions regions = Regions.of(Map.of(), "east", "west");
    SessionClient moving = new SessionClient(regions, Consistency.EVENTUAL);
    moving.get(0, write("x", 1), 0);
    assertThat(moving.get(1, read("x"), 1)).isEqualTo(Value.NIL);
  }

  /**
   * Riak, issue 679: a member that comes back without its last updates must not give their names to
   * others, or the new ones are taken for known.
   */
  @Test
  void aMemberThatHasForgottenItsUpdatesDoesNotUseTheirNamesAgain() {
    Regions regions = Regions.of(Map.of(), "east", "east", "east");
    new SessionClient(regions).ask(0, write("x", 1));
    regions.settle(sent -> sent.from() == 0 && sent.to() == 1);
    regions.crash(0);
    regions.drop(sent -> true);
    regions.start(0);
    regions.settle();
    new SessionClient(regions).get(0, write("y", 2), 0, 1, 2);
    regions.rounds();
    for (int member = 0; member < 3; member++) {
      assertThat(new SessionClient(regions).get(member, read("x"), 0, 1, 2)).isEqualTo(Value.of(1));
      assertThat(new SessionClient(regions).get(member, read("y"), 0, 1, 2)).isEqualTo(Value.of(2));
    }
  }

  /** Ahamad et al., Causal Memory: nobody sees an answer without the question. */
  @Test
  void anUpdateWaitsForWhatItsWriterHadSeen() {
    Regions regions = Regions.of(Map.of(), "east", "west", "south");
    new SessionClient(regions).get(0, write("question", 1), 0);
    regions.settle(sent -> sent.to() != 2);
    SessionClient other = new SessionClient(regions);
    assertThat(other.get(1, read("question"), 1)).isEqualTo(Value.of(1));
    other.get(1, write("answer", 2), 1);
    regions.settle(sent -> sent.from() == 1);
    assertThat(new SessionClient(regions).get(2, read("answer"), 2)).isEqualTo(Value.NIL);
    regions.settle();
    assertThat(new SessionClient(regions).get(2, read("answer"), 2)).isEqualTo(Value.of(2));
  }

  /** A quorum of the region has a write on disk, and only then another region hears of it. */
  @Test
  void aWriteIsOnTheDisksOfItsRegionBeforeItIsAnsweredOrSentElsewhere() {
    Regions regions = Regions.of(Map.of(), "east", "east", "east", "west");
    long ticket = new SessionClient(regions).ask(0, write("x", 1));
    regions.deliver(sent -> true);
    regions.sync(0);
    regions.deliver(sent -> true);
    assertThat(regions.answer(ticket)).isNull();
    regions.sync(2);
    assertThat(regions.underWay()).noneMatch(sent -> sent.to() == 3);
    regions.deliver(sent -> sent.to() == 0);
    assertThat(regions.answer(ticket)).isInstanceOf(Response.Answered.class);
    assertThat(regions.underWay()).anyMatch(sent -> sent.to() == 3);
  }

  /** A read returns what is on disk, and does not wait for what is on its way there. */
  @Test
  void aReadDoesNotWaitForADisk() {
    Regions regions = Regions.of(Map.of(), "east", "east", "east");
    new SessionClient(regions).get(0, write("x", 1), 0, 1, 2);
    new SessionClient(regions).ask(0, write("x", 2));
    regions.deliver(sent -> true);
    SessionClient reader = new SessionClient(regions);
    long ticket = reader.ask(1, read("x"));
    regions.deliver(sent -> true);
    assertThat(reader.take(ticket)).isEqualTo(Value.of(1));
  }

  /** What a session has seen may be lost with the only disk that had it. */
  @Test
  void aSessionEndsThatHasSeenWhatIsLost() {
    Regions regions = Regions.of(Map.of("read-quorum", "1"), "east", "east", "east");
    new SessionClient(regions).ask(0, write("x", 1));
    regions.deliver(sent -> sent.to() == 0);
    regions.sync(0);
    regions.drop(sent -> true);
    SessionClient reader = new SessionClient(regions);
    long first = reader.ask(0, read("x"));
    regions.deliver(sent -> sent.to() == 0);
    assertThat(reader.take(first)).isEqualTo(Value.of(1));
    regions.crash(0);
    regions.drop(sent -> true);
    for (int time = 0; time < 12; time++) {
      long later = reader.ask(1, read("x"));
      regions.settle();
      regions.advance(1, 2 * Regions.TIMEOUT);
      regions.round(1);
      assertThat(regions.answer(later))
          .isInstanceOf(time < 6 ? Response.Refused.class : Response.SessionExpired.class);
    }
  }

  /** Where nothing conflicts sessions see all in an order of their own, too. */
  @Test
  void itPromisesWhatConflictsAllow() {
    assertThat(Regions.of(Map.of(), "east").protocol().guarantees())
        .contains(Consistency.CAUSAL_CONVERGENCE, Consistency.EVENTUAL)
        .doesNotContain(Consistency.CAUSAL_MEMORY, Consistency.PRAM);
    assertThat(Regions.of(KEEP, "east").protocol().guarantees())
        .contains(Consistency.STRONG_EVENTUAL, Consistency.EVENTUAL)
        .doesNotContain(Consistency.CAUSAL);
    for (Map<String, String> merged : List.of(SETS, COUNTERS)) {
      assertThat(Regions.of(merged, "east").protocol().guarantees())
          .contains(Consistency.CAUSAL_CONVERGENCE, Consistency.CAUSAL_MEMORY, Consistency.PRAM);
    }
  }
}
