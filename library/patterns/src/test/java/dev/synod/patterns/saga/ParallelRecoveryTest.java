package dev.synod.patterns.saga;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.synod.patterns.conformance.MortalStore;
import dev.synod.patterns.observation.TransactionEvent;
import dev.synod.patterns.saga.Progress.Phase;
import dev.synod.patterns.saga.Saga.Position;
import dev.synod.patterns.saga.Travel.Trip;
import dev.synod.patterns.store.Bytes;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Parallel steps after crashes, operator actions and changes of the definition. */
class ParallelRecoveryTest {

  private static final String STEPS = "hold,hotel&flight,pay!,mail&sms+";

  private final Travel travel = new Travel();

  /** The writes are the start, and one after each of the four steps. */
  @ParameterizedTest
  @CsvSource({
    "2, true, 1, false",
    "3, false, 1, false",
    "3, true, 1, true",
    "5, false, 1, true",
    "2, true, 3, true",
    "3, false, 3, true",
    "4, true, 3, true"
  })
  void aCrashLeavesEachEffectOnceOrCompensated(
      int write, boolean takesEffect, int attempts, boolean completes) {
    Saga<Trip> saga = travel.saga.withForwardRecovery(attempts);
    travel.host.run(() -> {
      MortalStore mortal = new MortalStore(travel.shop.memory, write, takesEffect);
      try {
        travel.sagas(mortal, saga).run("1", Travel.NEW);
      } catch (MortalStore.Death death) {
        // The process is gone.
      }
      assertThat(mortal.isDead()).isTrue();

      SagaOutcome<Trip> outcome = travel.recovered(saga);
      if (completes) {
        assertThat(outcome).isEqualTo(new SagaOutcome.Completed<>(Travel.BOOKED));
        assertThat(travel.effects)
            .containsExactlyInAnyOrder("hold", "hotel", "flight", "pay", "mail", "sms");
      } else {
        assertThat(outcome)
            .isEqualTo(
                new SagaOutcome.Compensated<>(
                    Travel.NEW, "hotel&flight: the process running the saga stopped"));
        assertThat(travel.calls).contains("-hotel", "-flight").endsWith("-hold");
      }
    });
  }

  @Test
  void aFailingCompensationParksItsOwnBranchAndTheOtherRunsOnce() {
    travel.refuses("pay");
    travel.fails("-hotel");
    travel.host.run(() -> {
      assertThat(travel.sagas().run("1", Travel.NEW))
          .isEqualTo(new SagaOutcome.Parked<Trip>("hotel", "hotel: java.io.IOException: down"));
      assertThat(travel.events).endsWith(new TransactionEvent.SagaParked("trip", "hotel"));
      assertThat(travel.effects).endsWith("-flight");

      travel.hooks.clear();
      assertThat(travel.shop.operator().retry(travel.parked(), "ann")).isTrue();
      assertThat(travel.recovered(travel.saga)).isInstanceOf(SagaOutcome.Compensated.class);
    });
    assertThat(travel.effects).endsWith("-flight", "-hotel", "-hold");
    assertThat(travel.calls).containsOnlyOnce("-flight");
  }

  @Test
  void anOperatorSkipsOnlyTheBranchThatTheCaseNames() {
    travel.fails("mail");
    travel.fails("sms");
    travel.host.run(() -> {
      travel.sagas().run("1", Travel.NEW);
      assertThat(travel.parked().step()).isEqualTo("mail");
      travel.shop.operator().skip(travel.parked(), "ann");
      travel.calls.clear();

      assertThat(travel.recovered(travel.saga))
          .isEqualTo(new SagaOutcome.Parked<Trip>("sms", "sms: java.io.IOException: down"));
      assertThat(travel.calls).containsOnly("sms");
      assertThat(travel.parked().interventions()).containsExactly("skip mail: ann");
      travel.shop.operator().skip(travel.parked(), "ann");
      assertThat(travel.sagas().find("1")).get().isInstanceOf(SagaOutcome.Completed.class);
    });
  }

  @Test
  void anotherProcessKeepsTheResultsOfFinishedBranchesAndSendsTheSameRequest() {
    travel.host.run(() -> {
      parkAtSms();
      travel.shop.operator().retry(travel.parked(), "ann");
      assertThat(travel.recovered(travel.saga))
          .isEqualTo(new SagaOutcome.Completed<>(Travel.BOOKED));
    });
    assertThat(travel.calls).containsOnlyOnce("mail");
    assertThat(travel.inputs.get("sms")).containsOnly(travel.inputs.get("mail").getFirst());
  }

  @Test
  void aCancellationCompensatesAllBranchesWithTheResultsSoFar() {
    travel.fails("flight");
    Saga<Trip> saga = travel.saga.withForwardRecovery(1_000);
    travel.host.run(() -> {
      travel.host.start("caller", () -> runUntilStopped(saga));
      travel.host.sleep(Duration.ofSeconds(3));
      SagaOperator operator = travel.shop.operator();
      SagaOperator.Case open = operator.findOpen("saga/trip/1").orElseThrow();
      assertThat(open.step()).isEqualTo("flight");
      assertThat(operator.cancel(open, "ann")).isTrue();

      assertThat(travel.recovered(saga)).isInstanceOf(SagaOutcome.Compensated.class);
    });
    assertThat(travel.calls).contains("-flight");
    assertThat(travel.inputs.get("-hotel")).containsExactly(new Trip("trip/1/hotel", "", ""));
  }

  @Test
  void aMigrationKeepsFinishedBranchesByName() {
    Saga<Trip> wider =
        Saga.of("trip", Trip.class)
            .parallel(group ->
                group.then("push", travel::act).then("sms", travel::act).then("mail", travel::act))
            .replacing(STEPS, Trip.class, old -> new Position<>("sms", old.data()));
    travel.host.run(() -> {
      parkAtSms();
      travel.shop.operator().retry(travel.parked(), "ann");
      assertThat(travel.recovered(wider)).isEqualTo(new SagaOutcome.Completed<>(Travel.BOOKED));
    });
    assertThat(travel.calls).containsOnlyOnce("mail", "push");
  }

  @Test
  void aMigrationMustNotLoseACompensationOrSkipABranch() {
    Progress inGroup = Progress.begin(travel.saga, Travel.NEW).at(Phase.FORWARD, 1);
    Saga<Trip> hold = Saga.of("trip", Trip.class).step("hold", travel::act, travel::undo);
    Saga<Trip> flight = hold.step("flight", travel::act, travel::undo);
    Saga<Trip> sequential = flight.step("hotel", travel::act, travel::undo);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> migrate(inGroup, flight, "flight"))
        .withMessageContaining("step 'hotel' may have run");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> migrate(inGroup, sequential, "hotel"))
        .withMessageContaining("step 'flight' has not finished");
    assertThat(migrate(inGroup.undoing(1, "crash"), sequential, "hotel").step()).isEqualTo("hotel");
  }

  /** The operator of an earlier release changes the index, and keeps the texts and the data. */
  @Test
  void branchesAreNotDoneAtAPositionToWhichAnEarlierReleaseMovedTheSaga() {
    Progress begun = Progress.begin(travel.saga, Travel.BOOKED).at(Phase.FORWARD, 1);
    Progress partial = begun.with(new GroupProgress(List.of(0), 1, Optional.of(Bytes.utf8("in"))));
    byte[] stored = partial.encode().toArray();
    assertThat(stored[0]).isOne();
    assertThat(Progress.decode("key", Bytes.of(stored))).isEqualTo(partial);

    int afterPhase = new String(stored, StandardCharsets.ISO_8859_1).indexOf("FORWARD") + 7;
    stored[afterPhase + 1] = 3;
    assertThat(Progress.decode("key", Bytes.of(stored))).isEqualTo(begun.at(Phase.FORWARD, 3));
  }

  private static Progress migrate(Progress old, Saga<Trip> saga, String step) {
    return saga.replacing(STEPS, Trip.class, from -> new Position<>(step, from.data()))
        .migration(old)
        .orElseThrow()
        .apply(old, saga);
  }

  private void parkAtSms() throws InterruptedException {
    travel.fails("sms");
    assertThat(travel.sagas().run("1", Travel.NEW)).isInstanceOf(SagaOutcome.Parked.class);
    travel.hooks.clear();
  }

  private void runUntilStopped(Saga<Trip> saga) {
    try {
      travel.sagas(travel.shop.memory, saga).run("1", Travel.NEW);
    } catch (InterruptedException ended) {
      // The test is over.
    }
  }
}
