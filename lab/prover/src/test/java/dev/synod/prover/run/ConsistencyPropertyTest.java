package dev.synod.prover.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.guarantee.Verdict;
import dev.synod.core.history.Call;
import dev.synod.core.history.History;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Outcome;
import dev.synod.core.history.Value;
import dev.synod.protocols.partitioned.PartitionedFamily;
import dev.synod.prover.scenario.SwarmScenario;
import dev.synod.simulator.fault.FaultMix;
import dev.synod.testing.Large;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Histories with many writes whose outcome is unknown. */
class ConsistencyPropertyTest {

  /** Forty such writes, a write of 1, and then this call. */
  private static Verdict judged(Operation last, Value result) {
    List<Call> calls = new ArrayList<>();
    for (int process = 1; process <= 40; process++) {
      Operation write = new Operation.Write("k", Value.of(100 + process));
      calls.add(new Call(process, write, new Outcome.Unknown("lost"), process, Call.NEVER));
    }
    Operation one = new Operation.Write("k", Value.of(1));
    calls.add(new Call(0, one, new Outcome.Ok(Value.TRUE), 50, 60));
    calls.add(new Call(0, last, new Outcome.Ok(result), 70, 80));
    return ConsistencyProperty.LINEARIZABLE.judge(new History(calls), () -> false);
  }

  @Test
  void aStaleReadIsStillFound() {
    assertThat(judged(new Operation.Read("k"), Value.NIL)).isInstanceOf(Verdict.Violated.class);
  }

  @Test
  void aWriteThatNobodyReadMayExplainAFailedCompareAndSet() {
    assertThat(judged(new Operation.CompareAndSet("k", Value.of(1), Value.of(2)), Value.FALSE))
        .isInstanceOf(Verdict.Holds.class);
  }

  @Test
  @Large
  void hundredsOfThemTakeFewSteps() {
    Result result =
        Run.of(new SwarmScenario(new PartitionedFamily(), 5, FaultMix.all()).spec(1897));

    assertThat(result.operations() - result.answered())
        .as("the seed has such writes")
        .isGreaterThan(300);
    assertThat(result.activity().held()).contains("linearizable");
    assertThat(result.effort().steps()).isLessThan(10 * result.operations());
  }
}
