package dev.synod.patterns.broadcast;

import static dev.synod.patterns.conformance.BroadcastContract.SHORT_SEGMENTS;
import static dev.synod.patterns.conformance.BroadcastContract.assertTotalOrder;
import static dev.synod.patterns.conformance.BroadcastContract.withoutTimeout;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.conformance.FaultyStore;
import dev.synod.patterns.conformance.FaultyStore.Fault;
import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.lease.Backoff;
import dev.synod.patterns.lease.LeaseOptions;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.Nonce;
import dev.synod.patterns.store.Operation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class StoreBroadcastTest {
  private final GatedStore store = new GatedStore();
  private final List<StoreBroadcast<?>> members = new ArrayList<>();
  private final BlockingQueue<String> delivered = new LinkedBlockingQueue<>();

  /** An application whose state always has one encoding. */
  private record FixedSnapshots(Bytes take) implements Snapshots {
    @Override
    public void restore(long position, Bytes snapshot) {}
  }

  @AfterEach
  void close() {
    members.forEach(StoreBroadcast::close);
  }

  private StoreBroadcast<String> member(CoordinationStore client) {
    return member(withoutTimeout(client), SHORT_SEGMENTS);
  }

  private StoreBroadcast<String> member(Leases leases, BroadcastOptions options) {
    StoreBroadcast<String> member =
        StoreBroadcast.start(leases, "log", ResultCodec.text(), options);
    members.add(member);
    return member;
  }

  private void deliver(long position, String message) {
    delivered.add(position + " " + message);
  }

  private static <T> T await(CompletionStage<T> stage) throws Exception {
    return stage.toCompletableFuture().get();
  }

  /** Starts a member that takes snapshots, and writes so much that the first slots are reused. */
  private StoreBroadcast<String> trim(Bytes snapshot) throws Exception {
    StoreBroadcast<String> trimmer = member(store.anotherClient());
    trimmer.deliverFromSnapshot(new FixedSnapshots(snapshot), (position, message) -> {});
    for (int count = 0; count < 10; count++) {
      await(trimmer.broadcast("filler"));
    }
    return trimmer;
  }

  @Test
  void lostAndDuplicatedRequestsLeaveOneOrder() throws Exception {
    AtomicInteger calls = new AtomicInteger();
    List<Fault> faults =
        List.of(
            Fault.NONE, Fault.LOST_REPLY, Fault.DUPLICATED_REQUEST, Fault.NONE, Fault.LOST_REQUEST);

    assertTotalOrder(
        new FaultyStore(store, () -> faults.get(calls.getAndIncrement() % faults.size())),
        4,
        () -> {});
  }

  @Test
  void messagesThatWaitTogetherShareOneWrite() throws Exception {
    StoreBroadcast<String> member = member(store);
    await(member.broadcast("first"));
    GatedStore.Gate gate = store.holdNextWrite(false);
    member.broadcast("held");
    gate.awaitWrite();
    int before = store.writes.get();
    List<CompletionStage<Long>> sent =
        IntStream.range(0, 50).mapToObj(number -> member.broadcast("same")).toList();

    gate.release(true);

    assertThat(await(sent.getLast())).isEqualTo(52);
    assertThat(store.writes).hasValue(before + 1);
  }

  @Test
  void aNotificationDeliversAMessageBeforeTheNextPoll() throws Exception {
    StoreBroadcast<String> idle =
        member(withoutTimeout(store), SHORT_SEGMENTS.withPollPeriod(Duration.ofMinutes(1)));
    idle.deliverFrom(1, this::deliver);
    await(idle.catchUp());
    StoreBroadcast<String> writer = member(store);

    for (int position = 1; position <= 12; position++) {
      await(writer.broadcast("news"));
      assertThat(delivered.take()).isEqualTo(position + " news");
    }
  }

  @Test
  void aBusyMemberPausesForOneThatLosesEveryRace() throws Exception {
    Semaphore writes = new Semaphore(0);
    StoreBroadcast<String> slow =
        member(
            new FaultyStore(
                store,
                () -> {
                  writes.drainPermits();
                  awaitTwo(writes);
                  return Fault.NONE;
                }));
    await(slow.broadcast("first"));
    StoreBroadcast<String> busy = member(store);
    await(busy.catchUp());

    CompletableFuture<Long> late = slow.broadcast("late").toCompletableFuture();
    while (!late.isDone()) {
      await(busy.broadcast("busy"));
      writes.release();
      late.copy().completeOnTimeout(0L, 10, TimeUnit.MILLISECONDS).get();
    }

    assertThat(await(late)).isGreaterThan(2);
  }

  /** Waits until the busy member has written twice, or has paused. */
  private static void awaitTwo(Semaphore writes) {
    try {
      writes.tryAcquire(2, 100, TimeUnit.MILLISECONDS);
    } catch (InterruptedException unexpected) {
      throw new IllegalStateException(unexpected);
    }
  }

  @Test
  void aStarvedMemberCatchesUpByReadingInsteadOfARejectedWriteForEachSlot() throws Exception {
    // One write claims precedence, two more are rejected, and the last one has the message.
    assertThat(callsAfterStarvingBehind(20).writes()).isEqualTo(4);
  }

  @Test
  void aStarvedMemberNearTheEndReadsNeitherTheFreeSlotNorItsOwnLease() throws Exception {
    Calls calls = callsAfterStarvingBehind(2);

    assertThat(calls.writes()).isEqualTo(3);
    assertThat(calls.readKeys()).doesNotContain("log/log/0/2", "log/log/" + Precedence.KEY);
  }

  private record Calls(Set<String> readKeys, int writes) {}

  /** Holds a write while another member writes batches, and counts the calls until its answer. */
  private Calls callsAfterStarvingBehind(int batches) throws Exception {
    StoreBroadcast<String> slow = member(store);
    await(slow.catchUp());
    GatedStore.Gate gate = store.holdNextWrite(false);
    CompletionStage<Long> late = slow.broadcast("late");
    gate.awaitWrite();
    StoreBroadcast<String> busy = member(store.anotherClient());
    for (int count = 0; count < batches; count++) {
      await(busy.broadcast("busy"));
    }
    TimeUnit.NANOSECONDS.sleep(Precedence.PERIOD_NANOS);
    store.readKeys.clear();
    store.writes.set(0);
    CompletionStage<Calls> calls =
        late.thenApply(position -> new Calls(Set.copyOf(store.readKeys), store.writes.get()));

    gate.release(true);

    Calls counted = await(calls);
    assertThat(await(late)).isEqualTo(batches + 1);
    return counted;
  }

  @Test
  void aDelayedWriteCannotWinATrimmedPosition() throws Exception {
    StoreBroadcast<String> slow = member(store);
    await(slow.catchUp());
    GatedStore.Gate gate = store.holdNextWrite(false);
    CompletionStage<Long> late = slow.broadcast("late");
    gate.awaitWrite();
    trim(Bytes.EMPTY);

    gate.release(true);

    assertThat(await(late)).isEqualTo(11);
  }

  @Test
  void aLaggingMemberThatCannotReadTheHeadDoesNotOverwriteALaterSegment() throws Exception {
    CompletableFuture<Boolean> resume = new CompletableFuture<>();
    StoreBroadcast<String> lagging = member(store);
    lagging.deliverFromSnapshot(
        new FixedSnapshots(Bytes.EMPTY),
        (position, message) -> {
          deliver(position, message);
          resume.join();
        });
    lagging.broadcast("first");
    delivered.take();
    trim(Bytes.EMPTY);
    CompletableFuture<CompletionStage<Long>> late = new CompletableFuture<>();
    store.loseNextReadOfHead(() -> late.complete(lagging.broadcast("late")));

    resume.complete(true);

    assertThat(await(late.get())).isEqualTo(12);
  }

  @Test
  void aWriteThatWasTrimmedBeforeItsConfirmationIsUnknownAndNotRepeated() throws Exception {
    StoreBroadcast<String> slow = member(store);
    await(slow.catchUp());
    GatedStore.Gate gate = store.holdNextWrite(true);
    CompletionStage<Long> lost = slow.broadcast("lost");
    gate.awaitWrite();
    trim(Bytes.EMPTY);

    gate.release(false);

    assertThatThrownBy(() -> await(lost)).hasCauseInstanceOf(TimeoutException.class);
    assertThat(await(slow.broadcast("next"))).isEqualTo(12);
  }

  @Test
  void aTrimmedPositionIsRefusedAndAMemberThatNeedsOneLaterStops() throws Exception {
    CompletableFuture<Boolean> resume = new CompletableFuture<>();
    StoreBroadcast<String> lagging = member(store);
    lagging.deliverFrom(
        1,
        (position, message) -> {
          deliver(position, message);
          resume.join();
        });
    lagging.broadcast("first");
    delivered.take();
    trim(Bytes.EMPTY);

    resume.complete(true);

    assertThatThrownBy(() -> await(lagging.stopped()))
        .hasMessageContaining("position 2 by a snapshot");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> member(store).deliverFrom(1, this::deliver))
        .withMessageContaining("use deliverFromSnapshot");
  }

  @Test
  void aSnapshotThatIsTooLargeTrimsNothing() throws Exception {
    trim(Bytes.of(new byte[member(store).maxSnapshotBytes() + 1]));

    member(store).deliverFrom(1, this::deliver);

    assertThat(delivered.take()).isEqualTo("1 filler");
  }

  @Test
  void aSnapshotThatFailsOnceIsTakenLater() throws Exception {
    AtomicInteger attempts = new AtomicInteger();
    StoreBroadcast<String> member = member(store);
    member.deliverFromSnapshot(
        new Snapshots() {
          @Override
          public Bytes take() {
            return Bytes.utf8("%s".formatted(1 / attempts.getAndIncrement()));
          }

          @Override
          public void restore(long position, Bytes snapshot) {}
        },
        this::deliver);

    for (int count = 0; count < 20; count++) {
      await(member.broadcast("m"));
    }

    assertThat(store.entries.byKey("log/", "", 100)).hasSize(7);
  }

  @Test
  void theLargestMessageAndSnapshotAreStoredAndALargerMessageIsRefused() throws Exception {
    StoreBroadcast<String> member = trim(Bytes.of(new byte[member(store).maxSnapshotBytes()]));
    String largest = "m".repeat(member.maxMessageBytes());

    assertThatIllegalArgumentException()
        .isThrownBy(() -> member.broadcast(largest + "m"))
        .withMessage("a message must be at most 65478 bytes, but was 65479");
    assertThat(await(member.broadcast(largest))).isEqualTo(11);
    assertThat(store.read("log/log/head").orElseThrow().value().size()).isBetween(65_280, 65_536);
  }

  @Test
  void deliveryResumesWithinABatchAndStartsOnce() throws Exception {
    StoreBroadcast<String> member = member(store);
    List<CompletionStage<Long>> sent =
        List.of("a", "b", "c").stream().map(member::broadcast).toList();
    await(sent.getLast());

    member.deliverFrom(3, this::deliver);

    assertThat(delivered.take()).isEqualTo("3 c");
    assertThatIllegalStateException().isThrownBy(() -> member.deliverFrom(4, this::deliver));
    assertThatIllegalArgumentException().isThrownBy(() -> member.deliverFrom(0, this::deliver));
  }

  @Test
  void anApplicationThatIsAheadOfTheLogShowsALoss() {
    StoreBroadcast<String> member = member(store);

    member.deliverFrom(8, this::deliver);

    assertThatThrownBy(() -> await(member.stopped()))
        .hasCauseInstanceOf(LogLostException.class)
        .hasMessageContaining("has applied position 7, but the log ends at 0");
    assertThatThrownBy(() -> await(member.broadcast("more")))
        .hasCauseInstanceOf(LogLostException.class);
  }

  @Test
  void aGapAtTheEndOfASegmentIsALoss() throws Exception {
    StoreBroadcast<String> writer = member(store);
    for (String message : List.of("a", "b", "c")) {
      await(writer.broadcast(message));
    }
    lose("0/1");

    assertThatThrownBy(() -> await(member(store).broadcast("d")))
        .hasCauseInstanceOf(LogLostException.class);
  }

  @Test
  void aDeliveryThatThrowsStopsOnlyItsMember() throws Exception {
    StoreBroadcast<String> failing = member(store);
    failing.deliverFrom(1, (position, message) -> Integer.parseInt(message));
    StoreBroadcast<String> other = member(store);
    await(other.broadcast("no number"));

    assertThatThrownBy(() -> await(failing.stopped()))
        .hasMessageContaining("could not deliver position 1")
        .hasRootCauseInstanceOf(NumberFormatException.class);
    assertThat(await(other.broadcast("2"))).isEqualTo(2);
  }

  @Test
  void aBroadcastThatTheStoreDoesNotConfirmTimesOutWithTheReason() {
    Leases brief =
        Leases.over(new FaultyStore(store, () -> Fault.LOST_REQUEST))
            .withOptions(new LeaseOptions(Backoff.DEFAULT, Duration.ofMillis(20), 1_000, 3));

    assertThatThrownBy(() -> await(member(brief, SHORT_SEGMENTS).broadcast("m")))
        .hasCauseInstanceOf(TimeoutException.class)
        .hasMessageContaining("did not confirm the request within PT0.02S");
  }

  @Test
  void aBroadcastTimesOutWhileTheThreadOfItsMemberIsBlocked() throws Exception {
    Leases brief =
        Leases.over(store)
            .withOptions(new LeaseOptions(Backoff.DEFAULT, Duration.ofMillis(20), 1_000, 3));
    GatedStore.Gate gate = store.holdNextWrite(false);
    StoreBroadcast<String> blocked = member(brief, SHORT_SEGMENTS);
    gate.awaitWrite();

    assertThatThrownBy(() -> await(blocked.broadcast("m")))
        .hasCauseInstanceOf(TimeoutException.class);
    gate.release(true);
  }

  @Test
  void aCallbackThatWaitsForAMessageOfTheSameWriteIsReleasedByClosing() throws Exception {
    StoreBroadcast<String> member = member(store);
    await(member.catchUp());
    GatedStore.Gate gate = store.holdNextWrite(false);
    member.broadcast("held");
    gate.awaitWrite();
    CompletionStage<Long> first = member.broadcast("first");
    CompletableFuture<Long> second = member.broadcast("second").toCompletableFuture();
    CompletionStage<Void> waiting =
        first.thenRun(() -> {
          delivered.add("waiting");
          second.join();
        });
    gate.release(true);
    delivered.take();

    member.close();

    assertThatThrownBy(() -> await(waiting)).hasMessageContaining("is closed");
  }

  @Test
  void aMemberThatSkipsToASnapshotOfAnotherHistoryStops() throws Exception {
    CompletableFuture<Boolean> resume = new CompletableFuture<>();
    StoreBroadcast<String> lagging = lagAfterFirstMessage(resume);
    lose("0/0");
    trim(Bytes.EMPTY);

    resume.complete(true);

    assertThatThrownBy(() -> await(lagging.catchUp()))
        .hasCauseInstanceOf(LogLostException.class)
        .hasMessageContaining("position 1 is missing");
  }

  @Test
  void aMemberContinuesFromASnapshotThatStillListsTheLastWriterItSaw() throws Exception {
    CompletableFuture<Boolean> resume = new CompletableFuture<>();
    StoreBroadcast<String> lagging = lagAfterFirstMessage(resume);
    writeWithNewMembers(127, Bytes.EMPTY);

    resume.complete(true);

    assertThat(await(lagging.catchUp())).isEqualTo(128);
  }

  @Test
  void aMemberStopsIfASnapshotHasNoRoomForTheLastWriterItSaw() throws Exception {
    CompletableFuture<Boolean> resume = new CompletableFuture<>();
    StoreBroadcast<String> lagging = lagAfterFirstMessage(resume);
    writeWithNewMembers(24, Bytes.of(new byte[lagging.maxSnapshotBytes()]));

    resume.complete(true);

    assertThatThrownBy(() -> await(lagging.catchUp()))
        .hasMessageContaining("cannot check whether the store still has position 1");
  }

  @Test
  void aWriterWhoseUnconfirmedMessageWasLostDoesNotVouchForIt() throws Exception {
    StoreBroadcast<String> writer = member(store);
    await(writer.catchUp());
    GatedStore.Gate gate = store.holdNextWrite(true);
    CompletionStage<Long> unconfirmed = writer.broadcast("first");
    gate.awaitWrite();
    CompletableFuture<Boolean> resume = new CompletableFuture<>();
    StoreBroadcast<String> reader = blockAtFirstDelivery(resume);
    delivered.take();
    lose("0/0");
    await(member(store.anotherClient()).broadcast("another first"));
    gate.release(false);
    assertThat(await(unconfirmed)).isEqualTo(2);
    trim(Bytes.EMPTY);

    resume.complete(true);

    assertThatThrownBy(() -> await(reader.catchUp())).hasCauseInstanceOf(LogLostException.class);
  }

  @Test
  void aMemberStopsIfASnapshotOfAnotherHistoryEndsAtItsOwnPosition() throws Exception {
    StoreBroadcast<String> idle = member(store);
    await(idle.broadcast("a"));
    CompletableFuture<Boolean> resume = new CompletableFuture<>();
    GatedStore.Gate gate = store.holdNextWrite(true);
    idle.broadcast("b").thenRun(resume::join);
    gate.awaitWrite();
    lose("0/0");
    lose("0/1");
    gate.release(true);
    writeWithNewMembers(2, Bytes.EMPTY);
    StoreBroadcast<String> trimmer = member(store.anotherClient());
    trimmer.deliverFromSnapshot(new FixedSnapshots(Bytes.EMPTY), (position, message) -> {});
    await(trimmer.catchUp());

    resume.complete(true);

    assertThatThrownBy(() -> await(idle.stopped())).hasCauseInstanceOf(LogLostException.class);
  }

  @Test
  void aMemberStoresNoSnapshotOfAHistoryThatTheStoreHasLost() throws Exception {
    CompletableFuture<Boolean> resume = new CompletableFuture<>();
    StoreBroadcast<String> member = member(store);
    member.deliverFromSnapshot(
        new FixedSnapshots(Bytes.EMPTY),
        (position, message) -> {
          if (position == 2) {
            deliver(position, message);
            resume.join();
          }
        });
    await(member.broadcast("a"));
    member.broadcast("ends the segment");
    delivered.take();
    lose("0/1");
    Bytes head = store.read("log/log/head").orElseThrow().value();

    resume.complete(true);

    assertThatThrownBy(() -> await(member.stopped())).hasCauseInstanceOf(LogLostException.class);
    assertThat(store.read("log/log/head").orElseThrow().value()).isEqualTo(head);
  }

  @Test
  void aMemberWhoseNextSlotNobodyUsesStopsIfTheSnapshotHasForgottenItsLastWriter()
      throws Exception {
    StoreBroadcast<String> member =
        member(withoutTimeout(store), SHORT_SEGMENTS.withSegmentWrites(100));
    await(member.broadcast("a"));
    CompletableFuture<Boolean> resume = new CompletableFuture<>();
    GatedStore.Gate gate = store.holdNextWrite(true);
    member.broadcast("b").thenRun(resume::join);
    gate.awaitWrite();
    lose("0/0");
    lose("0/1");
    gate.release(true);
    writeWithNewMembers(24, Bytes.of(new byte[member.maxSnapshotBytes()]));

    resume.complete(true);

    assertThatThrownBy(() -> await(member.stopped()))
        .hasMessageContaining("cannot check whether the store still has position 2");
  }

  @Test
  void aMemberThatStartsItsDeliveriesAfterALossStops() throws Exception {
    StoreBroadcast<String> member = member(store);
    await(member.broadcast("lost"));
    lose("0/0");

    member.deliverFrom(1, this::deliver);

    assertThatThrownBy(() -> await(member.stopped())).hasCauseInstanceOf(LogLostException.class);
  }

  private StoreBroadcast<String> blockAtFirstDelivery(CompletableFuture<Boolean> resume) {
    StoreBroadcast<String> member = member(store.anotherClient());
    member.deliverFromSnapshot(
        new FixedSnapshots(Bytes.EMPTY),
        (position, message) -> {
          deliver(position, message);
          resume.join();
        });
    return member;
  }

  private StoreBroadcast<String> lagAfterFirstMessage(CompletableFuture<Boolean> resume)
      throws InterruptedException {
    StoreBroadcast<String> lagging = blockAtFirstDelivery(resume);
    lagging.broadcast("first");
    delivered.take();
    return lagging;
  }

  private void lose(String slot) {
    store.entries.apply(
        Operation.release(store.read("log/log/" + slot).orElseThrow(), new Nonce(0, 0)));
  }

  private void writeWithNewMembers(int count, Bytes snapshot) throws Exception {
    for (int written = 0; written < count; written++) {
      try (StoreBroadcast<String> writer = member(store.anotherClient())) {
        writer.deliverFromSnapshot(new FixedSnapshots(snapshot), (position, message) -> {});
        await(writer.broadcast("filler"));
      }
    }
  }

  @Test
  void closingFailsTheWaitingBroadcastsAndEndsTheThread() throws Exception {
    StoreBroadcast<String> member = member(store);
    GatedStore.Gate gate = store.holdNextWrite(false);
    CompletionStage<Long> waiting = member.broadcast("m");

    member.close();
    gate.release(true);

    assertThatThrownBy(() -> await(waiting)).hasMessageContaining("is closed");
    assertThat(await(member.stopped())).isNull();
  }

  @Test
  void aMemberWithAnotherCodecStops() throws Exception {
    record Other(int number) {}
    await(member(store).broadcast("text"));

    try (StoreBroadcast<Other> other =
        StoreBroadcast.over(store, "log", ResultCodec.of(Other.class))) {
      assertThatThrownBy(() -> await(other.broadcast(new Other(1))))
          .hasMessageContaining("was created with codec 'text'");
    }
  }

  @Test
  void invalidNamesAndOptionsAreRefused() {
    for (String name : List.of("", "a/b", "a\n", "n".repeat(255))) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> StoreBroadcast.over(store, name, ResultCodec.text()));
    }
    assertThatIllegalArgumentException().isThrownBy(() -> SHORT_SEGMENTS.withSegmentWrites(0));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> SHORT_SEGMENTS.withPollPeriod(Duration.ZERO));
  }
}
