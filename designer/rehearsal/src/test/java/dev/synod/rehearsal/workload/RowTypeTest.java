package dev.synod.rehearsal.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.checker.Checker;
import dev.synod.checker.budget.Budget;
import dev.synod.core.guarantee.Consistency;
import dev.synod.core.guarantee.Verdict;
import dev.synod.core.history.Call;
import dev.synod.core.history.History;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Outcome;
import dev.synod.core.history.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RowTypeTest {

  private static final RowType TYPE = new RowType(Map.of("state", "new"), false);

  private final List<Call> calls = new ArrayList<>();

  private void call(String function, Value argument, Value result) {
    add(new Operation.Apply("k", function, argument), new Outcome.Ok(result));
  }

  private void read(Map<String, String> row) {
    Value value = row.isEmpty() ? Value.NIL : Row.value(new TreeMap<>(row));
    add(new Operation.Read("k"), new Outcome.Ok(value));
  }

  private void add(Operation operation, Outcome outcome) {
    long at = 2L * calls.size();
    calls.add(new Call(0, operation, outcome, at, at + 1));
  }

  private static Value row(String column, String text) {
    return Row.value(Map.of(column, text));
  }

  private static Value add(String column, String amount) {
    return new Change(new TreeMap<>(), new TreeMap<>(), new TreeMap<>(Map.of(column, amount)))
        .toValue();
  }

  private Class<? extends Verdict> verdict() {
    return Checker.of(Consistency.LINEARIZABLE, TYPE)
        .check(new History(calls), Budget.STANDARD)
        .getClass();
  }

  @Test
  void aRowIsCreatedChangedAndDeleted() {
    read(Map.of());
    call(RowType.CREATE, row("stock", "3"), Value.TRUE);
    call(RowType.CREATE, row("stock", "9"), Value.FALSE);
    call(RowType.CHANGE, add("stock", "-1"), Value.TRUE);
    read(Map.of("state", "new", "stock", "2"));
    call(RowType.SAVE, row("stock", "7"), Value.TRUE);
    read(Map.of("state", "new", "stock", "7"));
    call(RowType.DELETE, Value.NIL, Value.TRUE);
    read(Map.of());

    assertThat(verdict()).isEqualTo(Verdict.Holds.class);
  }

  @Test
  void aRowThatGoesAwayByItselfIsAViolation() {
    call(RowType.CREATE, row("stock", "3"), Value.TRUE);
    read(Map.of());

    assertThat(verdict()).isEqualTo(Verdict.Violated.class);
  }

  @Test
  void aLostChangeIsAViolation() {
    call(RowType.CREATE, row("stock", "3"), Value.TRUE);
    call(RowType.CHANGE, add("stock", "-1"), Value.TRUE);
    read(Map.of("state", "new", "stock", "3"));

    assertThat(verdict()).isEqualTo(Verdict.Violated.class);
  }

  @Test
  void aCreationThatIsRefusedWithoutReasonIsAViolation() {
    call(RowType.CREATE, row("stock", "3"), Value.FALSE);

    assertThat(verdict()).isEqualTo(Verdict.Violated.class);
  }

  @Test
  void aChangeOfOtherValuesThanExpectedIsAViolation() {
    call(RowType.CREATE, row("value", "a"), Value.TRUE);
    call(
        RowType.CHANGE,
        new Change(
                new TreeMap<>(Map.of("value", "b")),
                new TreeMap<>(Map.of("value", "c")),
                new TreeMap<>())
            .toValue(),
        Value.TRUE);

    assertThat(verdict()).isEqualTo(Verdict.Violated.class);
  }
}
