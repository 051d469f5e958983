package dev.synod.checker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.checker.budget.Budget;
import dev.synod.checker.specification.Queue;
import dev.synod.checker.specification.Register;
import dev.synod.core.guarantee.Consistency;
import dev.synod.core.guarantee.Verdict;
import dev.synod.core.guarantee.Witness;
import dev.synod.core.history.Call;
import dev.synod.core.history.History;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Outcome;
import dev.synod.core.history.Value;
import dev.synod.testing.Large;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ViewCheckTest {

  private static final List<Consistency> MODELS =
      List.of(
          Consistency.CAUSAL_CONVERGENCE,
          Consistency.CAUSAL_MEMORY,
          Consistency.CAUSAL,
          Consistency.PRAM,
          Consistency.READ_YOUR_WRITES,
          Consistency.MONOTONIC_READS,
          Consistency.WRITES_FOLLOW_READS,
          Consistency.MONOTONIC_WRITES);

  private static Call call(int process, int at, String function, Value argument, Value result) {
    Operation operation = new Operation.Apply("", function, argument);
    return new Call(process, operation, new Outcome.Ok(result), at, at + 1);
  }

  @Test
  @Large
  void whatIsDecidedOnRegistersIsWhatTheirOwnDefinitionsSay() {
    Map<Consistency, Integer> decided = new EnumMap<>(Consistency.class);
    for (long seed = 0; seed < 2_000; seed++) {
      History history = WeakHistories.small(new SplittableRandom(seed));
      Set<Consistency> satisfied = NaiveModels.satisfied(history, Value.NIL);
      for (Consistency model : MODELS) {
        Verdict verdict =
            new ViewCheck<>(model, new Register(Value.NIL))
                .judge(history, Budget.STANDARD)
                .verdict();
        if (!(verdict instanceof Verdict.Unknown)) {
          assertThat(verdict instanceof Verdict.Holds)
              .as("seed %d, %s: %s", seed, model, history)
              .isEqualTo(satisfied.contains(model));
          decided.merge(model, 1, Integer::sum);
        }
      }
    }
    assertThat(decided.get(Consistency.PRAM)).isEqualTo(2_000);
    assertThat(decided.get(Consistency.READ_YOUR_WRITES)).isEqualTo(2_000);
    assertThat(decided.get(Consistency.CAUSAL)).isGreaterThan(1_000);
  }

  @Test
  void aQueueThatForgetsWhatItsClientPutIntoItBreaksReadYourWrites() {
    Call put = call(0, 1, "enqueue", Value.of(7), Value.TRUE);
    Call other = call(1, 1, "enqueue", Value.of(8), Value.TRUE);
    Call empty = call(0, 5, "dequeue", Value.NIL, Value.NIL);
    History history = new History(List.of(put, other, empty));
    Queue queue = new Queue(List.of());

    for (Consistency model : List.of(Consistency.READ_YOUR_WRITES, Consistency.CAUSAL)) {
      assertThat(Checker.of(model, queue).check(history, Budget.STANDARD))
          .isInstanceOfSatisfying(
              Verdict.Violated.class,
              violated -> {
                Witness.OfCalls witness = (Witness.OfCalls) violated.witness();
                assertThat(witness.impossible()).isEqualTo(empty);
                assertThat(witness.calls()).contains(put, empty);
              });
    }
    assertThat(Checker.of(Consistency.WRITES_FOLLOW_READS, queue).check(history, Budget.STANDARD))
        .isInstanceOf(Verdict.Unknown.class);
  }

  @Test
  void twoClientsMaySeeTheUpdatesOfAQueueInOrdersOfTheirOwn() {
    History history =
        new History(
            List.of(
                call(0, 1, "enqueue", Value.of(7), Value.TRUE),
                call(1, 1, "enqueue", Value.of(8), Value.TRUE),
                call(0, 5, "dequeue", Value.NIL, Value.of(7)),
                call(1, 5, "dequeue", Value.NIL, Value.of(7))));
    Queue queue = new Queue(List.of());

    assertThat(Checker.of(Consistency.SEQUENTIAL, queue).check(history, Budget.STANDARD))
        .isInstanceOf(Verdict.Violated.class);
    assertThat(Checker.of(Consistency.PRAM, queue).check(history, Budget.STANDARD))
        .isInstanceOf(Verdict.Holds.class);
  }
}
