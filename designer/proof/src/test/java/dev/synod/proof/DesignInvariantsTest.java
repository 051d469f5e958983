package dev.synod.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.guarantee.Guarantee;
import dev.synod.core.guarantee.Verdict;
import dev.synod.core.history.Call;
import dev.synod.core.history.History;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Outcome;
import dev.synod.core.history.Value;
import dev.synod.design.architecture.ClassDesign;
import dev.synod.design.architecture.Design;
import dev.synod.prover.run.HistoryProperty;
import dev.synod.prover.run.Result;
import dev.synod.prover.run.Run;
import dev.synod.prover.run.RunSpec;
import dev.synod.testing.Large;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DesignInvariantsTest {

  private static final long SECOND = 1_000_000_000;
  private static final Design DESIGN = Designs.threeRegions();
  private static final ClassDesign STOCK = DESIGN.classes().getFirst();

  private static DesignScenario scenario(String type) {
    ClassDesign.Invariant invariant =
        DesignScenarioTest.invariant("rule", "stock >= 0", type, "take");
    ClassDesign changed = Designs.with(STOCK, STOCK.workload(), List.of(invariant));
    return new DesignScenario(DESIGN, "d.yaml", changed, DesignScenario.Mode.FAILURES, 99 * SECOND);
  }

  @ParameterizedTest
  @ValueSource(strings = {"unique", "transition", "upper-bound", "sequence"})
  @Large
  void clientsCompeteUnderAnInvariantAndOneWins(String type) {
    RunSpec spec = scenario(type).spec(1);
    List<Call> calls = new ArrayList<>();
    HistoryProperty property = spec.expected().properties().getLast();

    Result result = Run.of(seenBy(spec, property, calls));

    assertThat(property.guarantee().id()).isEqualTo("rule");
    assertThat(result.activity().held()).contains("rule");
    List<Call> moves =
        calls.stream()
            .filter(call -> call.operation() instanceof Operation.CompareAndSet)
            .filter(call -> call.operation().key().startsWith("rule/"))
            .toList();
    assertThat(moves)
        .extracting(Call::outcome)
        .contains(new Outcome.Ok(Value.TRUE), new Outcome.Ok(Value.FALSE));
    assertThat(property.judge(new History(allWin(moves)), () -> false))
        .isInstanceOf(Verdict.Violated.class);
  }

  @Test
  void aStockThatIsRefilledIsJudgedOnKeysOfItsOwn() {
    ClassDesign.Load take = STOCK.workload().getFirst();
    ClassDesign.Load refill =
        new ClassDesign.Load(
            "refill", take.access(), "write", take.perSecond(), 0, take.keys(), take.basis());
    ClassDesign.Invariant rule =
        DesignScenarioTest.invariant("rule", "stock >= 0", "lower-bound", "take");
    ClassDesign refilled = Designs.with(STOCK, List.of(take, refill), List.of(rule));

    assertThat(scenario("lower-bound").invariants().contests()).isEmpty();
    assertThat(
            DesignScenario.throughElections(DESIGN, "d.yaml", refilled, 1).invariants().contests())
        .containsExactly(new Contest(rule, true));
  }

  private static List<Call> allWin(List<Call> moves) {
    Outcome won = new Outcome.Ok(Value.TRUE);
    return moves.stream()
        .filter(call -> call.outcome() instanceof Outcome.Ok)
        .map(call ->
            new Call(call.process(), call.operation(), won, call.invoked(), call.completed()))
        .toList();
  }

  /** The run with one property, which also keeps the calls. */
  private static RunSpec seenBy(RunSpec spec, HistoryProperty property, List<Call> calls) {
    HistoryProperty keeping =
        new HistoryProperty() {
          @Override
          public Guarantee guarantee() {
            return property.guarantee();
          }

          @Override
          public Verdict judge(History history, BooleanSupplier stop) {
            calls.addAll(history.calls());
            return property.judge(history, stop);
          }
        };
    return new RunSpec(
        spec.seed(),
        spec.protocol(),
        spec.members(),
        spec.latencies(),
        spec.network(),
        spec.workload(),
        spec.operator(),
        spec.schedule(),
        new RunSpec.Expected(spec.expected().recoveryNanos(), List.of(keeping), List.of()),
        0);
  }

  /** The store refuses inserts and deletes whose clients have read too early. */
  @Large
  @Test
  void insertsOfChildrenRaceWithDeletesOfTheirParent() {
    List<Call> transactions = transactions("foreign-key");

    assertThat(answers(transactions, Operation.Append.class)).contains("[true, true]", "[false]");
    assertThat(answers(transactions, Operation.Write.class)).contains("[true, true]", "[false]");
    assertThat(answers(transactions, Operation.Read.class))
        .contains("[\"deleted\", nil]")
        .anyMatch(answer -> answer.startsWith("[nil, ["));
  }

  @Large
  @Test
  void depositsRaceAmongTransfersAndReadsOfAllAccounts() {
    List<Call> transactions = transactions("sum");

    assertThat(answers(transactions, Operation.Append.class))
        .contains("[true, true, true]", "[false]", "[true, true]");
    assertThat(answers(transactions, Operation.Read.class))
        .anyMatch(answer -> answer.matches("\\[[1-9]0, .*-.*"));
  }

  /** The transactions of some runs in which the invariant holds. */
  private static List<Call> transactions(String type) {
    List<Call> calls = new ArrayList<>();
    for (long seed = 0; seed < 5; seed++) {
      RunSpec spec = scenario(type).spec(seed);
      Result result = Run.of(seenBy(spec, spec.expected().properties().getLast(), calls));
      assertThat(result.activity().held()).contains("rule");
    }
    return calls.stream()
        .filter(call -> call.operation() instanceof Operation.Transaction)
        .toList();
  }

  /** The answers to the transactions that end in a kind of operation. */
  private static List<String> answers(List<Call> transactions, Class<? extends Operation> last) {
    return transactions.stream()
        .filter(call ->
            last.isInstance(((Operation.Transaction) call.operation()).operations().getLast()))
        .filter(call -> call.outcome() instanceof Outcome.Ok)
        .map(call -> ((Outcome.Ok) call.outcome()).result().toString())
        .toList();
  }

  @Test
  void invariantOverSeveralGroupsIsNotJudged() {
    ClassDesign.Invariant rule =
        DesignScenarioTest.invariant("rule", "stock >= 0", "foreign-key", "take");
    ClassDesign divided =
        Designs.divided(Designs.with(STOCK, STOCK.workload(), List.of(rule)), 0.25);

    assertThat(DesignScenario.throughElections(DESIGN, "d.yaml", divided, 1).description())
        .endsWith("not checked against histories: rule (foreign-key)");
  }
}
