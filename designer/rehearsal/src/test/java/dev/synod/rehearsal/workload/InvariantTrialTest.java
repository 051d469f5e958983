package dev.synod.rehearsal.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.design.architecture.Design.Subject;
import dev.synod.design.architecture.Implementation;
import dev.synod.design.document.DocumentException;
import dev.synod.design.rehearsal.RehearsalResult.Finding;
import dev.synod.design.rehearsal.RehearsalResult.Verdict;
import dev.synod.rehearsal.client.Answer;
import dev.synod.rehearsal.client.EngineClient;
import dev.synod.rehearsal.instructions.Operations.Statement;
import dev.synod.testing.Large;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Trials with an engine that forgets one invariant, which must be found. */
class InvariantTrialTest {

  private static final String REQUIREMENTS =
      """
      system: shop
      regions: [eu-west-1]
      dataClasses:
        - id: customers
          ops: [{id: meet, kind: read, rate: 1}, {id: join, kind: insert, rate: 1}]
        - id: orders
          ops:
            - {id: look, kind: read, rate: 1}
            - {id: place, kind: insert, rate: 1}
            - {id: pay, kind: rmw, rate: 1}
            - {id: advance, kind: rmw, rate: 1}
          invariants:
            - {id: one-key, expr: unique(orders.id), type: unique, ops: [place]}
            - {id: one-code, expr: unique(orders.code), type: unique, ops: [place]}
            - {id: one-name, expr: unique(orders.name), type: unique, ops: [place]}
            - {id: no-debt, expr: credit >= 0, type: lower-bound, ops: [pay]}
            - {id: no-wealth, expr: credit <= 5000, type: upper-bound, ops: [place]}
            - {id: known-customer, expr: orders.customer in customers.id, type: foreign-key, ops: [place]}
            - {id: no-gap, expr: sequence(orders.number), type: sequence, ops: [place]}
            - {id: in-order, expr: placed -> paid -> shipped, type: transition, ops: [advance]}
            - {id: in-words, expr: orders are small, type: upper-bound, ops: [place]}
      """;

  private final DataSet orders;

  InvariantTrialTest() throws DocumentException {
    orders = SampleData.of(REQUIREMENTS).getLast();
  }

  /** Orders in memory, whose invariants hold but for one. */
  private static final class Memory implements EngineClient {

    private final String forgotten;
    private final Map<String, Map<String, String>> rows = new HashMap<>();
    private int number;

    Memory(String forgotten) {
      this.forgotten = forgotten;
    }

    private boolean keeps(String invariant) {
      return !invariant.equals(forgotten);
    }

    @Override
    public Answer call(Statement statement, Map<String, String> values) {
      if (forgotten.equals("statement of " + statement.operation())) {
        return new Answer.Failed("syntax error");
      }
      if (forgotten.equals("effect of " + statement.operation())) {
        return new Answer.Done(false);
      }
      String id = values.getOrDefault("id", "");
      Map<String, String> row = rows.get(id);
      return switch (statement.operation()) {
        case "look" -> new Answer.Rows(row == null ? List.of() : List.of(Map.copyOf(row)));
        case "place" -> new Answer.Done(place(id, new HashMap<>(values)));
        case "pay" -> new Answer.Done(row != null && pay(row, values.getOrDefault("amount", "")));
        case "advance" ->
            new Answer.Done(row != null && advance(row, values.getOrDefault("next_state", "")));
        default -> throw new IllegalArgumentException(statement.operation());
      };
    }

    private boolean place(String id, Map<String, String> row) {
      if (!keeps("no-gap")) {
        number++;
      }
      if ((keeps("one-key") && rows.containsKey(id))
          || (keeps("one-code") && isTaken("code", row))
          || (keeps("one-name") && isTaken("name", row))
          || (keeps("no-wealth") && new BigDecimal(row.get("credit")).intValue() > 5000)
          || (keeps("known-customer") && !row.get("customer").equals(Columns.KEPT))) {
        return false;
      }
      if (keeps("no-gap")) {
        number++;
      }
      row.put("number", String.valueOf(number));
      rows.put(id, row);
      return true;
    }

    private boolean isTaken(String column, Map<String, String> row) {
      return rows.values().stream().anyMatch(one -> one.get(column).equals(row.get(column)));
    }

    private boolean pay(Map<String, String> row, String amount) {
      BigDecimal left = new BigDecimal(row.get("credit")).subtract(new BigDecimal(amount));
      if (keeps("no-debt") && left.signum() < 0) {
        return false;
      }
      row.put("credit", left.toPlainString());
      return true;
    }

    private boolean advance(Map<String, String> row, String next) {
      if (keeps("in-order")
          && keeps("condition")
          && !Set.of("placed paid", "paid shipped").contains(row.get("state") + " " + next)) {
        return false;
      }
      row.put("state", next);
      return true;
    }

    @Override
    public void close() {}
  }

  private List<String> found(Verdict verdict, String forgotten) {
    return new InvariantTrial(orders, new Memory(forgotten))
        .run().stream()
            .filter(finding -> finding.verdict() == verdict)
            .map(Finding::guarantee)
            .toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "one-key",
        "one-code",
        "one-name",
        "no-debt",
        "no-wealth",
        "known-customer",
        "no-gap",
        "in-order"
      })
  @Large
  void aForgottenInvariantIsFound(String forgotten) {
    assertThat(found(Verdict.VIOLATED, forgotten)).containsExactly(forgotten);
  }

  @Test
  void anInvariantThatTheDesignLeavesToTheApplicationIsNotHeldAgainstTheEngine()
      throws DocumentException {
    DataSet data = leftToTheApplication("one-code");

    assertThat(new InvariantTrial(data, new Memory("one-code")).run())
        .allMatch(finding -> finding.verdict() == Verdict.UNKNOWN)
        .contains(
            new Finding("one-code", Verdict.UNKNOWN, "left to the application: Look it up first."));
  }

  @Test
  void aTransitionThatTheServiceChecksNeedsAStatementThatRejectsOutdatedReads()
      throws DocumentException {
    DataSet data = leftToTheApplication("in-order");

    assertThat(new InvariantTrial(data, new Memory("none")).run())
        .filteredOn(finding -> finding.verdict() == Verdict.HOLDS)
        .extracting(Finding::guarantee)
        .containsExactly("in-order");
    assertThat(new InvariantTrial(data, new Memory("condition")).run())
        .filteredOn(finding -> finding.verdict() == Verdict.VIOLATED)
        .extracting(Finding::guarantee)
        .containsExactly("in-order");
  }

  private static DataSet leftToTheApplication(String invariant) throws DocumentException {
    Implementation left =
        new Implementation(
            Subject.DATA_CLASS,
            "orders",
            Implementation.invariant(invariant),
            Implementation.By.APPLICATION,
            "Look it up first.",
            List.of());
    return SampleData.of(REQUIREMENTS, all -> List.of(left)).getLast();
  }

  @Test
  void anErrorIsNoRefusal() {
    assertThat(found(Verdict.UNKNOWN, "statement of pay")).containsExactly("no-debt", "in-words");
    assertThat(found(Verdict.UNKNOWN, "statement of look")).contains("one-code", "no-debt");
  }

  @Test
  void aStatementThatRejectsEverythingProvesNothing() {
    assertThat(found(Verdict.UNKNOWN, "effect of pay")).contains("no-debt");
    assertThat(found(Verdict.HOLDS, "effect of place")).isEmpty();
  }

  @Test
  void twoAcknowledgedWritersFromOneReadAreALostUpdate() {
    assertThat(lostUpdate("none")).isEqualTo(Verdict.HOLDS);
    assertThat(lostUpdate("condition")).isEqualTo(Verdict.VIOLATED);
    assertThat(lostUpdate("effect of advance")).isEqualTo(Verdict.UNKNOWN);
    assertThat(lostUpdate("statement of look")).isEqualTo(Verdict.UNKNOWN);
  }

  private Verdict lostUpdate(String forgotten) {
    return new LostUpdateTrial(orders, new Memory(forgotten)).run().orElseThrow().verdict();
  }

  @Test
  void whatNobodyCanTryIsUnknown() {
    assertThat(found(Verdict.VIOLATED, "none")).isEmpty();
    assertThat(found(Verdict.UNKNOWN, "none")).containsExactly("in-words");
  }
}
