package dev.synod.checker.linearizability;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.checker.budget.Budget;
import dev.synod.checker.budget.BudgetMeter;
import dev.synod.checker.specification.CasRegister;
import dev.synod.core.guarantee.Verdict;
import dev.synod.core.guarantee.Witness;
import dev.synod.core.history.Call;
import dev.synod.core.history.History;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Outcome;
import dev.synod.core.history.Value;
import dev.synod.testing.Cases;
import dev.synod.testing.Large;
import dev.synod.testing.Scaled;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** What keeps the search small on busy registers, against brute force and on long histories. */
@Scaled
class BusyRegisterPropertyTest {

  private static final int HISTORIES = Cases.of(1_500, 4_000);
  private static final CasRegister TYPE = new CasRegister(Value.NIL);
  private static final Outcome OK = new Outcome.Ok(Value.TRUE);

  private static History small(long seed) {
    return new BusyRegister(seed, 4, 3)
        .withTimeouts(seed % 3 == 0 ? 150 : 0)
        .withCoarseClock(seed % 5 == 0 ? 3 : 1)
        .history(seed % 3 == 0 ? 7 : 9, 3, seed % 2 == 0 ? 6 : 0);
  }

  @Test
  @Large
  void everyVerdictAgreesWithBruteForce() {
    List<String> explanations = new ArrayList<>();
    for (long seed = 0; seed < HISTORIES; seed++) {
      History history = small(seed);
      Verdict verdict = new Linearizability<>(TYPE).check(history, Budget.STANDARD);
      assertThat(verdict instanceof Verdict.Holds)
          .as("seed %d", seed)
          .isEqualTo(BruteForce.isLinearizable(history.calls(), TYPE));
      if (verdict instanceof Verdict.Violated(Witness witness)) {
        explanations.add(witness.explanation());
      }
    }
    assertThat(explanations)
        .hasSizeBetween(HISTORIES / 20, HISTORIES * 3 / 4)
        .anyMatch(text -> text.contains("some other value"))
        .noneMatch(text -> text.contains("\0"));
  }

  @Test
  @Large
  void aPartThatIsImpossibleFromAnyStateMakesTheHistoryImpossible() {
    int impossible = 0;
    for (long seed = 0; seed < HISTORIES; seed++) {
      History history = small(seed);
      Window window = new Window(new SplittableRandom(seed).nextLong(12));
      BudgetMeter meter = new BudgetMeter(Budget.STANDARD);
      List<Call> calls = window.calls(history.calls(), Call.NEVER - 1, TYPE);
      Search<Value> search = window.search(calls, TYPE, meter);
      if (search != null && search.run(Long.MAX_VALUE) == Search.Status.IMPOSSIBLE) {
        impossible++;
        assertThat(BruteForce.isLinearizable(history.calls(), TYPE)).as("seed %d", seed).isFalse();
      }
    }
    assertThat(impossible).isGreaterThan(HISTORIES / 40);
  }

  private static boolean isImpossible(History history, long after, long until) {
    Window window = new Window(after);
    List<Call> calls = window.calls(history.calls(), until, TYPE);
    Search<Value> search = window.search(calls, TYPE, new BudgetMeter(Budget.STANDARD));
    return search.run(Long.MAX_VALUE) == Search.Status.IMPOSSIBLE;
  }

  @Test
  @Large
  void noPartOfALinearizableHistoryIsImpossibleWhateverItsTimeoutsAndItsClock() {
    for (long seed = 0; seed < Cases.of(150, 600); seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      int events = 1 + random.nextInt(6);
      History history =
          new BusyRegister(seed, 2 + random.nextInt(7), 3)
              .withTimeouts(100)
              .withCoarseClock(events)
              .history(40, 0, 0);
      for (long after = 0; after < 80 / events; after += 2) {
        long until = after + 1 + random.nextInt(24 / events);
        assertThat(isImpossible(history, after, until)).as("seed %d", seed).isFalse();
      }
    }
  }

  private static Call write(int process, int value, long invoked, long completed) {
    Outcome outcome = completed == Call.NEVER ? new Outcome.Unknown("lost") : OK;
    return new Call(
        process, new Operation.Write("x", Value.of(value)), outcome, invoked, completed);
  }

  private static Call cas(int process, int from, int to, Value result, long invoked, long end) {
    Operation operation = new Operation.CompareAndSet("x", Value.of(from), Value.of(to));
    return new Call(process, operation, new Outcome.Ok(result), invoked, end);
  }

  private static Call read(int process, int value, long invoked, long completed) {
    Outcome outcome = new Outcome.Ok(Value.of(value));
    return new Call(process, new Operation.Read("x"), outcome, invoked, completed);
  }

  @Test
  void equalWritesThatReturnDoNotStandInForOneThatTimedOutLongBefore() {
    History history =
        new History(
            List.of(
                write(0, 1, 0, Call.NEVER),
                write(1, 1, 1, 10),
                write(2, 1, 2, 11),
                write(3, 1, 3, 12),
                write(4, 2, 20, 21),
                read(4, 1, 22, 23)));

    assertThat(BruteForce.isLinearizable(history.calls(), TYPE)).isTrue();
    assertThat(isImpossible(history, 5, 23)).isFalse();
  }

  @Test
  void aCallNeedNotWaitForTheOneThatItTouchesIfThatTookEffectBeforeThePart() {
    History history =
        new History(
            List.of(
                write(0, 7, 0, 1),
                cas(1, 2, 3, Value.TRUE, 2, 10),
                cas(2, 7, 8, Value.TRUE, 3, 10),
                write(3, 1, 6, 7),
                cas(2, 1, 2, Value.TRUE, 10, 20),
                read(3, 3, 21, 22)));

    assertThat(BruteForce.isLinearizable(history.calls(), TYPE)).isTrue();
    assertThat(isImpossible(history, 5, 22)).isFalse();
  }

  @Large
  @Test
  void aLongHistoryOfManyClientsIsDecidedInFewStepsWithFewCalls() {
    Budget budget = Budget.STANDARD.withSteps(4_000_000);
    int violated = 0;
    for (long seed = 0; seed < 6; seed++) {
      History history =
          new BusyRegister(seed, 20, 5).history(30_000, 25_000, seed % 2 == 0 ? 300 : 0);
      Verdict verdict = new Linearizability<>(TYPE).check(history, budget);
      assertThat(verdict).as("seed %d", seed).isNotInstanceOf(Verdict.Unknown.class);
      if (verdict instanceof Verdict.Violated(Witness.OfCalls witness)) {
        violated++;
        assertThat(witness.calls()).as("seed %d", seed).hasSizeLessThan(30);
        assertThat(seed % 2).isZero();
      }
    }
    assertThat(violated).isPositive();
  }
}
