package dev.synod.prover.pattern.idempotency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.prover.campaign.PatternScenario;
import dev.synod.prover.campaign.PatternTotals;
import dev.synod.prover.coordination.StoreModel;
import dev.synod.prover.coordination.StoreWorld;
import dev.synod.prover.pattern.Campaigns;
import dev.synod.testing.Cases;
import dev.synod.testing.Large;
import dev.synod.testing.Scaled;
import org.junit.jupiter.api.Test;

@Scaled
@Large
class IdempotencySimulationTest {

  private static final long SEEDS = Cases.of(35, 70);

  /** Fewer seeds do not lose the record of a key that is then misused. */
  private static final long MANY_SEEDS = 70;

  @Test
  void onALinearizableStoreEveryPromiseHoldsUnderEveryFault() {
    PatternScenario scenario = IdempotencyScenario.on(StoreModel.LINEARIZABLE);
    PatternTotals totals = Campaigns.run(scenario, SEEDS);

    Campaigns.assertBreaksOnly(scenario, totals);
    Campaigns.assertEveryFaultOccurs(totals, StoreModel.LINEARIZABLE);
    Campaigns.assertProcessesLackWhatTheyNeed(totals);
    assertThat(totals.activity().get("effects")).isGreaterThan(SEEDS * 20);
    assertThat(totals.activity().get("refused-stale-tokens")).isPositive();
  }

  @Test
  void nothingIsAnsweredThatASynchronousStandbyLacks() {
    Campaigns.assertNothingIsAnsweredThatAStandbyLacks(
        IdempotencyScenario.on(StoreModel.SYNC), SEEDS);
  }

  /** What the service itself knows again stays one effect; what rests on the record does not. */
  @Test
  void aFailOverOfAnAsynchronousStoreForgetsRecordsAndWithThemEffects() {
    PatternScenario scenario = IdempotencyScenario.on(StoreModel.ASYNC);
    PatternTotals totals = Campaigns.run(scenario, MANY_SEEDS);

    assertThat(totals.broken())
        .containsKeys(
            IdempotencyScenario.ONE_EFFECT.id(),
            IdempotencyScenario.ANSWER_STAYS.id(),
            IdempotencyScenario.MISUSE.id())
        .doesNotContainKeys(IdempotencyScenario.ONE_EFFECT_BY_KEY.id(), StoreWorld.PROGRESS.id());
    Campaigns.assertEveryFaultOccurs(totals, StoreModel.ASYNC);
  }
}
