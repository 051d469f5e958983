package dev.synod.patterns.saga;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.observation.TransactionEvent;
import dev.synod.patterns.saga.Travel.Trip;
import java.io.IOException;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class ParallelStepsTest {

  private final Travel travel = new Travel();

  @Test
  void branchesRunAtTheSameTimeAndTheirResultsAreMerged() {
    travel.takes("hotel", 5);
    travel.takes("flight", 3);
    travel.host.run(() -> {
      assertThat(travel.sagas().run("1", Travel.NEW))
          .isEqualTo(new SagaOutcome.Completed<Trip>(Travel.BOOKED));
      assertThat(travel.elapsed()).isBetween(Duration.ofSeconds(5), Duration.ofSeconds(6));
    });
    assertThat(travel.effects).startsWith("hold", "flight", "hotel", "pay").hasSize(6);
  }

  @Test
  void aRefusalIsCompensatedOnlyAfterTheOtherBranchHasReturned() {
    travel.takes("hotel", 5);
    travel.refuses("flight");
    travel.host.run(() ->
        assertThat(travel.sagas().run("1", Travel.NEW))
            .isEqualTo(
                new SagaOutcome.Compensated<>(new Trip("trip/1/hotel", "", ""), "flight: no")));
    assertThat(travel.effects).containsExactly("hold", "hotel", "-hotel", "-hold");
    assertThat(travel.calls).contains("-flight");
    assertThat(travel.inputs.get("-hotel")).containsExactly(new Trip("trip/1/hotel", "", ""));
  }

  @Test
  void eachFailedBranchIsNamedAndARefusalEndsForwardRecovery() {
    travel.fails("hotel");
    travel.refuses("flight");
    travel.host.run(() ->
        assertThat(run(travel.saga.withForwardRecovery(5)))
            .isEqualTo(
                new SagaOutcome.Compensated<>(
                    Travel.NEW, "flight: no; hotel: java.io.IOException: down")));
    assertThat(travel.calls).containsOnlyOnce("hotel", "flight");
    assertThat(travel.events)
        .startsWith(
            new TransactionEvent.StepFailed("trip", "flight", "no"),
            new TransactionEvent.StepFailed("trip", "hotel", "java.io.IOException: down"));
  }

  @Test
  void aBranchThatTimesOutIsInterruptedAndCompensated() {
    travel.takes("flight", 1_000);
    travel.host.run(() -> {
      assertThat(reason(run(travel.saga.withStepTimeout(Duration.ofSeconds(2)))))
          .isEqualTo("flight: java.util.concurrent.TimeoutException: timed out after PT2S");
      assertThat(travel.elapsed()).isLessThan(Duration.ofSeconds(3));
    });
    assertThat(travel.calls).contains("-hotel", "-flight");
  }

  @Test
  void aBranchThatIgnoresItsTimeoutIsAbandonedAndItsLateActionHasNoEffect() {
    travel.hooks.put("flight", () -> sleepUninterruptibly(100));
    travel.host.run(() -> {
      assertThat(reason(run(travel.saga.withStepTimeout(Duration.ofSeconds(2)))))
          .contains("flight", "timed out");
      assertThat(travel.elapsed()).isBetween(Duration.ofSeconds(32), Duration.ofSeconds(33));
      travel.host.sleep(Duration.ofSeconds(100));
    });
    assertThat(travel.effects).containsExactly("hold", "hotel", "-hotel", "-hold");
  }

  @Test
  void anInterruptedCallerReturnsAtOnceAndCompensationWaitsForTheBranches() {
    travel.takes("flight", 1_000);
    travel.hooks.put("hotel", () -> sleepUninterruptibly(10));
    travel.host.run(() -> {
      Host.Task caller =
          travel.host.start(
              "caller",
              () ->
                  assertThatExceptionOfType(InterruptedException.class)
                      .isThrownBy(() -> run(travel.saga)));
      travel.host.sleep(Duration.ofSeconds(1));
      caller.interrupt();
      travel.host.sleep(Duration.ofSeconds(1));
      assertThat(caller.joinUntil(travel.host.nanoTime())).isTrue();
      assertThat(travel.calls).containsExactlyInAnyOrder("hold", "hotel", "flight");

      travel.host.sleep(Duration.ofSeconds(10));
      assertThat(reason(travel.sagas().find("1").orElseThrow()))
          .isEqualTo("flight: java.lang.InterruptedException");
    });
    assertThat(travel.effects).containsExactly("hold", "hotel", "-hotel", "-hold");
  }

  @Test
  void forwardRecoveryRetriesOnlyTheFailedBranchAndWithTheSameData() {
    travel.hooks.put(
        "flight",
        () -> {
          if (travel.inputs.get("flight").size() < 3) {
            throw new IOException("down");
          }
        });
    travel.host.run(() ->
        assertThat(run(travel.saga.withForwardRecovery(3)))
            .isEqualTo(new SagaOutcome.Completed<>(Travel.BOOKED)));
    assertThat(travel.calls).containsOnlyOnce("hotel");
    assertThat(travel.inputs.get("flight")).containsExactly(Travel.NEW, Travel.NEW, Travel.NEW);
  }

  @Test
  void dataTooLargeToBeStoredTwiceMakeAllBranchesRunAgain() {
    Trip large = new Trip("", "", "x".repeat(600_000));
    travel.hooks.put(
        "flight",
        () -> {
          travel.hooks.clear();
          throw new IOException("down");
        });
    travel.host.run(() ->
        assertThat(
                travel
                    .sagas(travel.shop.memory, travel.saga.withForwardRecovery(2))
                    .run("1", large))
            .isEqualTo(new SagaOutcome.Completed<>(Travel.BOOKED)));
    assertThat(travel.inputs.get("hotel")).hasSize(2).allMatch(large::equals);
  }

  @Test
  void twoDifferentChangesOfOneComponentFailTheSagaWithoutARetry() {
    travel.host.run(() ->
        assertThat(reason(run(writing("one", "two").withForwardRecovery(5))))
            .startsWith(
                "b: cannot merge the result with that of a: two branches changed the component"
                    + " 'hotel';"));
    assertThat(travel.calls).containsExactlyInAnyOrder("-a", "-b");
    assertThat(travel.events).filteredOn(TransactionEvent.StepFailed.class::isInstance).hasSize(1);
  }

  @Test
  void equalChangesOfOneComponentAreNoConflict() {
    travel.host.run(() ->
        assertThat(run(writing("one", "one")))
            .isEqualTo(new SagaOutcome.Completed<>(new Trip("one", "", ""))));
  }

  @Test
  void twoEqualAdditionsToATotalAreAConflict() {
    record Bill(int cents) {}
    Bill added = new Bill(100);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new ComponentMerge<Bill>().merge(new Bill(0), added, added))
        .withMessageContaining("two branches changed the component 'cents'");
  }

  @Test
  void aCustomCodecNeedsAMergeFunction() {
    Saga<String> empty = Saga.of("trip", ResultCodec.text());
    StepAction<String> append = (text, key) -> text + key.step();

    assertThatIllegalArgumentException()
        .isThrownBy(() -> empty.parallel(group -> group.then("a", append).then("b", append)))
        .withMessageContaining("mergeWith()");
    Saga<String> merging =
        empty.parallel(group ->
            group
                .then("a", append)
                .then("b", append)
                .mergeWith((before, merged, result) -> merged + result.substring(before.length())));
    travel.host.run(() ->
        assertThat(travel.sagas(travel.shop.memory, merging).run("1", ">"))
            .isEqualTo(new SagaOutcome.Completed<>(">ab")));
  }

  @Test
  void invalidGroupsAreRejectedWithTheNameOfTheBranch() {
    StepAction<Trip> act = travel::act;
    assertRejected(group -> group, "has no steps");
    assertRejected(group -> group.then("a", act).then("hotel", act), "cannot add step 'hotel'");
    assertRejected(group -> group.then("a", act).then("a", act), "cannot add step 'a'");
    assertRejected(group -> group.then("a", act).then("b&c", act), "invalid step name 'b&c'");
    assertRejected(group -> group.then("a", act).step("b", act, travel::undo), "'a' and 'b'");
    assertRejected(
        group -> group.step("a", act, travel::undo).step("b", act, travel::undo),
        "'a&b' follows 'mail&sms', which cannot be compensated");
    assertRejected(
        group -> {
          ParallelSteps<Trip> many = group;
          for (int number = 7; number <= 101; number++) {
            many = many.then("step-" + number, act);
          }
          return many;
        },
        "cannot add step 'step-101'");
  }

  private void assertRejected(UnaryOperator<ParallelSteps<Trip>> group, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> travel.saga.parallel(group))
        .withMessageContaining(message);
  }

  private Saga<Trip> writing(String first, String second) {
    return Saga.of("trip", Trip.class)
        .parallel(group ->
            group
                .step("a", (trip, key) -> new Trip(first, "", ""), travel::undo)
                .step("b", (trip, key) -> new Trip(second, "", ""), travel::undo));
  }

  private SagaOutcome<Trip> run(Saga<Trip> saga) throws InterruptedException {
    return travel.sagas(travel.shop.memory, saga).run("1", Travel.NEW);
  }

  private static String reason(SagaOutcome<Trip> outcome) {
    return ((SagaOutcome.Compensated<Trip>) outcome).reason();
  }

  private void sleepUninterruptibly(int seconds) {
    long end = travel.host.nanoTime() + Duration.ofSeconds(seconds).toNanos();
    while (travel.host.nanoTime() - end < 0) {
      try {
        travel.host.signal().awaitUntil(end);
      } catch (InterruptedException ignored) {
        // A blocking socket read behaves like this on a platform thread.
      }
    }
  }
}
