package dev.synod.prover.pattern.saga;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.guarantee.Guarantee;
import dev.synod.prover.campaign.PatternScenario;
import dev.synod.prover.campaign.PatternTotals;
import dev.synod.prover.coordination.PatternFault;
import dev.synod.prover.coordination.StoreModel;
import dev.synod.prover.pattern.Campaigns;
import dev.synod.testing.Cases;
import dev.synod.testing.Large;
import dev.synod.testing.Scaled;
import org.junit.jupiter.api.Test;

@Scaled
@Large
class SagaSimulationTest {

  private static final long SEEDS = Cases.of(8, 30);

  /** Fewer seeds do not exercise every guarantee. */
  private static final long MANY_SEEDS = 30;

  @Test
  void everyPromiseHoldsInAFewRuns() {
    PatternScenario scenario = SagaScenario.on(StoreModel.LINEARIZABLE);

    Campaigns.assertBreaksOnly(scenario, Campaigns.run(scenario, 3));
  }

  @Test
  void onALinearizableStoreEveryPromiseHoldsUnderEveryFault() {
    PatternScenario scenario = SagaScenario.on(StoreModel.LINEARIZABLE);
    PatternTotals totals = Campaigns.run(scenario, MANY_SEEDS);

    Campaigns.assertBreaksOnly(scenario, totals);
    Campaigns.assertEveryFaultOccurs(totals, StoreModel.LINEARIZABLE);
    Campaigns.assertProcessesLackWhatTheyNeed(totals);
    assertThat(totals.activity())
        .containsKeys("compensations", "parked", "refused-steps")
        .containsKeys("calls-to-absent-participants", "hanging-calls")
        .containsKeys("signals-received", "waits-timed-out", "operator-signals");
    assertThat(totals.faults()).containsKey(PatternFault.OLD_VERSION.label());
    assertThat(totals.tried())
        .containsAll(scenario.occasional().stream().map(Guarantee::id).toList());
    assertThat(totals.activity().get("actions")).isGreaterThan(MANY_SEEDS * 60);
  }

  /** A restart loses progress that was not forced, and whoever takes over undoes all the same. */
  @Test
  void onOneServerThatForgetsItsLastWritesEveryPromiseHolds() {
    PatternScenario scenario = SagaScenario.on(StoreModel.SINGLE);
    PatternTotals totals = Campaigns.run(scenario, SEEDS);

    Campaigns.assertBreaksOnly(scenario, totals);
    assertThat(totals.faults()).containsKey(PatternFault.LOST_WRITE.label());
  }

  @Test
  void aFailOverOfAnAsynchronousStoreForgetsWhatHasToBeUndone() {
    PatternScenario scenario = SagaScenario.on(StoreModel.ASYNC);
    PatternTotals totals = Campaigns.run(scenario, SEEDS);

    assertThat(totals.broken())
        .containsKeys(SagaScenario.ONE_END.id(), SagaScenario.OUTCOME_STAYS.id())
        .doesNotContainKeys(SagaScenario.TAKE_OVER.id(), SagaScenario.NO_PERSON.id());
    Campaigns.assertEveryFaultOccurs(totals, StoreModel.ASYNC);
  }
}
