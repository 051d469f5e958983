package dev.synod.checker.visibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.checker.specification.Counter;
import dev.synod.checker.specification.Specification;
import dev.synod.core.guarantee.Consistency;
import dev.synod.core.guarantee.Witness;
import dev.synod.core.history.Call;
import dev.synod.core.history.History;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Outcome;
import dev.synod.core.history.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;

/**
 * Reduces a history to some of its values, or of its additions to counters, as if the others did
 * not exist.
 */
final class HistoryReduction {

  private HistoryReduction() {}

  /** By the definitions alone: nothing of the checkers is trusted. */
  static void verify(Witness.OfCalls witness, History history, Specification<?> type, String seed) {
    String context = seed + ": " + history + " gives " + witness;
    Consistency guarantee = (Consistency) witness.guarantee();
    assertThat(history.calls()).as(context).containsAll(witness.calls());
    assertThat(witness.calls()).as(context).contains(witness.impossible());
    // Whatever was done to these values is in the witness.
    Predicate<Operation.Apply> told =
        value ->
            history.calls().stream()
                .filter(call ->
                    call.operation() instanceof Operation.Apply other
                        && isSame(other, value)
                        && isUpdate(call))
                .allMatch(witness.calls()::contains);
    History cut = cut(witness.calls(), history, type, told);
    assertThat(new NaiveViews(cut, type).satisfies(guarantee)).as("%s%n%s", context, cut).isFalse();
    // What an addition found besides itself may show as much as a read that was kept.
    boolean isSmallest =
        witness.calls().stream()
            .noneMatch(call ->
                call.operation() instanceof Operation.Apply apply
                    && apply.function().equals("add-and-get"));
    for (Call left : witness.calls()) {
      if (isSmallest && left.operation() instanceof Operation.Read) {
        List<Call> rest = witness.calls().stream().filter(call -> call != left).toList();
        assertThat(new NaiveViews(cut(rest, history, type, told), type).satisfies(guarantee))
            .as("%s without %s", context, left)
            .isTrue();
      }
    }
  }

  private static boolean isSame(Operation.Apply one, Operation.Apply other) {
    return one.key().equals(other.key()) && one.argument().equals(other.argument());
  }

  private static boolean isUpdate(Call call) {
    return !(call.outcome() instanceof Outcome.Failed)
        && !call.outcome().equals(new Outcome.Ok(Value.FALSE))
        && !((Operation.Apply) call.operation()).function().equals("contains");
  }

  private static History cut(
      List<Call> calls, History history, Specification<?> type, Predicate<Operation.Apply> kept) {
    List<Call> cut = new ArrayList<>();
    for (Call call : calls) {
      boolean counts =
          !(call.operation() instanceof Operation.Apply apply)
              || apply.function().equals("add-and-get")
              || kept.test(apply);
      if (counts && call.outcome() instanceof Outcome.Ok(Value result)) {
        Value rest =
            switch (result) {
              case Value.Sequence(List<Value> elements) ->
                  new Value.Sequence(
                      elements.stream()
                          .filter(element ->
                              kept.test(
                                  new Operation.Apply(call.operation().key(), "add", element)))
                          .toList());
              case Value.Int(long number) when type instanceof Counter ->
                  Value.of(number - leftOut(call, number, history, kept));
              default -> result;
            };
        cut.add(
            new Call(
                call.process(),
                call.operation(),
                new Outcome.Ok(rest),
                call.invoked(),
                call.completed()));
      } else if (counts) {
        cut.add(call);
      }
    }
    return new History(cut);
  }

  /** The part of a count that is of additions that are left out. */
  private static long leftOut(
      Call call, long count, History history, Predicate<Operation.Apply> kept) {
    List<Operation.Apply> additions =
        history.calls().stream()
            .filter(other -> !(other.outcome() instanceof Outcome.Failed))
            .map(Call::operation)
            .filter(Operation.Apply.class::isInstance)
            .map(Operation.Apply.class::cast)
            .filter(addition -> addition.key().equals(call.operation().key()))
            .toList();
    for (int some = 0; some < 1 << additions.size(); some++) {
      long sum = 0;
      long left = 0;
      for (int each = 0; each < additions.size(); each++) {
        long number = ((Value.Int) additions.get(each).argument()).number();
        sum += (some >> each & 1) * number;
        left += kept.test(additions.get(each)) ? 0 : (some >> each & 1) * number;
      }
      if (sum == count) {
        return left;
      }
    }
    return 0;
  }

  /** The history of a store that had these values at first, of which some answers lack one. */
  static History with(History history, Value one, Value other, SplittableRandom random) {
    List<Call> calls = new ArrayList<>();
    for (Call call : history.calls()) {
      if (call.outcome() instanceof Outcome.Ok(Value.Sequence(List<Value> elements))) {
        List<Value> more = new ArrayList<>(elements);
        more.add(one);
        if (random.nextInt(20) > 0) {
          more.add(other);
        }
        calls.add(
            new Call(
                call.process(),
                call.operation(),
                new Outcome.Ok(new Value.Sequence(more)),
                call.invoked(),
                call.completed()));
      } else {
        calls.add(call);
      }
    }
    return new History(calls);
  }
}
