package dev.synod.checker.visibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.checker.Checker;
import dev.synod.checker.budget.Budget;
import dev.synod.checker.specification.Counter;
import dev.synod.checker.specification.SetOfValues;
import dev.synod.checker.specification.Specification;
import dev.synod.checker.visibility.MergingStore.Behaviour;
import dev.synod.checker.visibility.MergingStore.Content;
import dev.synod.checker.visibility.MergingStore.Delivery;
import dev.synod.checker.visibility.MergingStore.Sessions;
import dev.synod.core.guarantee.Consistency;
import dev.synod.core.guarantee.Verdict;
import dev.synod.core.guarantee.Witness;
import dev.synod.core.history.Call;
import dev.synod.core.history.History;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Outcome;
import dev.synod.core.history.Value;
import dev.synod.testing.Large;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** What people see of carts and likes whose copies merge. */
class VisibilityTest {

  private static final Specification<?> SETS = new SetOfValues(List.of());
  private static final Specification<?> COUNTERS = new Counter(0);

  private static final Set<Consistency> CAUSAL =
      EnumSet.of(Consistency.CAUSAL, Consistency.CAUSAL_MEMORY, Consistency.CAUSAL_CONVERGENCE);

  /**
   * A text a session: {@code add x 1}, {@code remove x 1} (which does not tell whether it did),
   * {@code read x 1 2}, {@code count x 3}; a question mark behind an update makes its outcome
   * unknown.
   */
  private static History history(String... sessions) {
    List<Call> calls = new ArrayList<>();
    for (int session = 0; session < sessions.length; session++) {
      String[] operations = sessions[session].split(", ", -1);
      for (int i = 0; i < operations.length; i++) {
        calls.add(call(session + 1, operations[i].split(" ", -1), 10L * i));
      }
    }
    return new History(calls);
  }

  private static Call call(int process, String[] words, long at) {
    boolean unknown = words[words.length - 1].equals("?");
    List<Value> values =
        Arrays.stream(words, 2, unknown ? words.length - 1 : words.length)
            .map(word -> Value.of(Long.parseLong(word)))
            .toList();
    Operation operation =
        switch (words[0]) {
          case "read", "count" -> new Operation.Read(words[1]);
          default -> new Operation.Apply(words[1], words[0], values.getFirst());
        };
    Value result =
        switch (words[0]) {
          case "read" -> new Value.Sequence(values);
          case "count" -> values.getFirst();
          case "add" -> Value.TRUE;
          default -> Value.NIL;
        };
    return unknown
        ? new Call(process, operation, new Outcome.Unknown("lost"), at, Call.NEVER)
        : new Call(process, operation, new Outcome.Ok(result), at, at + 5);
  }

  private static Set<Consistency> violated(Specification<?> type, History history) {
    Set<Consistency> violated = EnumSet.noneOf(Consistency.class);
    for (Consistency guarantee : VisibilityPropertyTest.GUARANTEES) {
      if (Checker.of(guarantee, type).check(history, Budget.STANDARD) instanceof Verdict.Violated) {
        violated.add(guarantee);
      }
    }
    return violated;
  }

  private static Set<Consistency> causalAnd(Consistency... others) {
    Set<Consistency> all = EnumSet.copyOf(CAUSAL);
    all.addAll(List.of(others));
    return all;
  }

  @Test
  void whatIWasPuttingIntoTheCartIsNotThere() {
    assertThat(violated(SETS, history("add cart 1, read cart")))
        .isEqualTo(causalAnd(Consistency.READ_YOUR_WRITES, Consistency.PRAM));
    assertThat(violated(COUNTERS, history("add likes 1, count likes 0")))
        .isEqualTo(causalAnd(Consistency.READ_YOUR_WRITES, Consistency.PRAM));
  }

  @Test
  void whatIRemovedFromTheCartIsStillThere() {
    assertThat(violated(SETS, history("add cart 1", "read cart 1, remove cart 1, read cart 1")))
        .isEqualTo(causalAnd(Consistency.READ_YOUR_WRITES, Consistency.PRAM));
  }

  @Test
  void whatWasRemovedComesBack() {
    assertThat(
            violated(
                SETS, history("add cart 1, remove cart 1", "read cart 1, read cart, read cart 1")))
        .isEqualTo(causalAnd(Consistency.MONOTONIC_READS, Consistency.PRAM));
  }

  @Test
  void likesGoBack() {
    assertThat(
            violated(
                COUNTERS, history("add likes 1", "add likes 2", "count likes 3, count likes 1")))
        .isEqualTo(causalAnd(Consistency.MONOTONIC_READS, Consistency.PRAM));
  }

  @Test
  void somethingWasReplacedAndBothAreThere() {
    assertThat(violated(SETS, history("add cart 1, remove cart 1, add cart 2", "read cart 1 2")))
        .isEqualTo(causalAnd(Consistency.MONOTONIC_WRITES, Consistency.PRAM));
  }

  @Test
  void anAnswerIsSeenWithoutTheQuestion() {
    assertThat(
            violated(
                SETS,
                history(
                    "add questions 1",
                    "read questions 1, add answers 2",
                    "read answers 2, read questions")))
        .isEqualTo(causalAnd(Consistency.WRITES_FOLLOW_READS));
  }

  /** Alice is taken off the list, then somebody who saw that posts; she must not see it. */
  @Test
  void aRemovalIsACauseToo() {
    assertThat(
            violated(
                SETS,
                history(
                    "add list 1, remove list 1",
                    "read list 1, read list, add posts 2",
                    "read posts 2, read list 1")))
        .isEqualTo(CAUSAL);
  }

  @Test
  void twoWhoRemoveTheSameDoNoHarm() {
    assertThat(
            violated(
                SETS,
                history(
                    "add cart 1, add cart 2",
                    "read cart 1 2, remove cart 1, read cart 2",
                    "read cart 2 1, remove cart 1, read cart 2",
                    "read cart, read cart 1, read cart 2 1, read cart 2")))
        .isEmpty();
  }

  @Test
  void whatMayHaveHappenedIsNeverMissed() {
    assertThat(violated(SETS, history("add cart 1 ?", "read cart, read cart 1"))).isEmpty();
    assertThat(violated(SETS, history("add cart 1", "remove cart 1 ?", "read cart 1, read cart")))
        .isEmpty();
    assertThat(violated(COUNTERS, history("add likes 1 ?", "count likes 0, count likes 1")))
        .isEmpty();
  }

  @Test
  void theWitnessIsSmallAndSaysWhatIsWrong() {
    History history =
        history(
            "add a 1, add a 2, add a 3, read a 1 2 3",
            "read a 1 2 3, add b 4, add b 5, read b 4 5",
            "read a, read b 5 4, read a 1 3, read b 4 5");
    Verdict verdict =
        Checker.of(Consistency.WRITES_FOLLOW_READS, SETS).check(history, Budget.STANDARD);
    assertThat(verdict).isInstanceOf(Verdict.Violated.class);
    if (verdict instanceof Verdict.Violated(Witness.OfCalls witness)) {
      assertThat(witness.calls()).hasSize(5);
      assertThat(witness.explanation())
          .isEqualTo(
              "process 3 read(a) → [1, 3] is missing 2 (key a), although the session had observed"
                  + " an update that causally depends on that element.");
    }
  }

  @Test
  void aLargeSetIsNotToldInTheExplanation() {
    Verdict verdict =
        Checker.of(Consistency.READ_YOUR_WRITES, new SetOfValues(numbers(13)))
            .check(history("add x 20, read x 0 1 2 3 4 5 6 7 8 9 10 11 12"), Budget.STANDARD);
    assertThat(verdict)
        .isInstanceOfSatisfying(
            Verdict.Violated.class,
            violated ->
                assertThat(violated.witness().explanation())
                    .isEqualTo(
                        "process 1 read(x) → 13 values is missing 20 (key x), although the same"
                            + " session had added it earlier."));
  }

  private static List<Value> numbers(int count) {
    return LongStream.range(0, count).mapToObj(Value::of).toList();
  }

  @Test
  void aValueThatWasAddedTwiceLeavesTheRestToBeChecked() {
    Checker checker = Checker.of(Consistency.CAUSAL, SETS);
    History twice = history("add x 1, remove x 1, add x 1, read x 1");
    assertThat(checker.check(twice, Budget.STANDARD))
        .isInstanceOfSatisfying(
            Verdict.Unknown.class,
            unknown ->
                assertThat(unknown.reason()).isEqualTo("1 (key x) was added more than once"));
    History wrong = history("add x 1, remove x 1, add x 1, add x 2, read x 1");
    assertThat(checker.check(wrong, Budget.STANDARD)).isInstanceOf(Verdict.Violated.class);
  }

  @Test
  void countsOfEqualNumbersAreHeldToTheirBounds() {
    History fine = history("add x 1, add x 1, count x 2", "add x 1, count x 1, count x 3");
    for (Consistency guarantee : VisibilityPropertyTest.GUARANTEES) {
      boolean exact =
          guarantee == Consistency.READ_YOUR_WRITES || guarantee == Consistency.MONOTONIC_READS;
      assertThat(Checker.of(guarantee, COUNTERS).check(fine, Budget.STANDARD))
          .isInstanceOf(exact ? Verdict.Holds.class : Verdict.Unknown.class);
    }
    assertThat(violated(COUNTERS, history("add x 1, add x 1, count x 1", "add x 1")))
        .isEqualTo(causalAnd(Consistency.READ_YOUR_WRITES, Consistency.PRAM));
    assertThat(violated(COUNTERS, history("add x 1, add x 1, count x 3")))
        .isEqualTo(VisibilityPropertyTest.GUARANTEES);
  }

  @Test
  void whatNoSetCanAnswerBreaksEverything() {
    assertThat(violated(SETS, history("add x 1, read x 1 1")))
        .isEqualTo(VisibilityPropertyTest.GUARANTEES);
    assertThat(violated(SETS, history("add x 1, count x 1")))
        .isEqualTo(VisibilityPropertyTest.GUARANTEES);
    assertThat(violated(SETS, history("read x 7"))).isEqualTo(VisibilityPropertyTest.GUARANTEES);
  }

  @Test
  void operationsOfOtherTypesAreRefused() {
    assertThatThrownBy(
            () -> Checker.of(Consistency.PRAM, SETS).check(history("push x 1"), Budget.STANDARD))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("set does not support push(x, 1); it supports add(value)");
    assertThatThrownBy(() ->
            Checker.of(Consistency.PRAM, COUNTERS).check(history("push x 1"), Budget.STANDARD))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("counter does not support push(x, 1)");
    assertThatThrownBy(() ->
            new VisibilityCheck(Consistency.LINEARIZABLE, new Counter(0))
                .judge(history("count x 0"), Budget.STANDARD))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void aBudgetThatRunsOutIsNoVerdict() {
    for (Consistency guarantee : VisibilityPropertyTest.GUARANTEES) {
      for (Budget budget :
          List.of(
              Budget.STANDARD.withSteps(1),
              Budget.STANDARD.withBytes(10),
              Budget.STANDARD.until(() -> true))) {
        assertThat(Checker.of(guarantee, SETS).check(history("add x 1, read x 1"), budget))
            .as("%s", guarantee)
            .isInstanceOf(Verdict.Unknown.class);
        assertThat(Checker.of(guarantee, COUNTERS).check(history("add x 1, count x 1"), budget))
            .as("%s", guarantee)
            .isInstanceOf(Verdict.Unknown.class);
      }
    }
  }

  /** Steps grow with the calls, not with their square. */
  @Large
  @Test
  void tenTimesTheCallsTakeSomeTenTimesTheSteps() {
    for (Consistency guarantee : VisibilityPropertyTest.GUARANTEES) {
      assertThat(steps(guarantee, 2000)).isLessThan(20 * steps(guarantee, 200));
    }
  }

  private static long steps(Consistency guarantee, int calls) {
    Behaviour behaviour = new Behaviour(Content.SETS, Delivery.CAUSAL, Sessions.STAY, false);
    History history =
        new MergingStore(new SplittableRandom(1), behaviour, 8, calls / 40, 0).run(calls);
    return Checker.of(guarantee, SETS).judge(history, Budget.STANDARD).effort().steps();
  }
}
