package dev.synod.prover.pattern.lock;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.prover.campaign.PatternScenario;
import dev.synod.prover.campaign.PatternTotals;
import dev.synod.prover.coordination.StoreModel;
import dev.synod.prover.pattern.Campaigns;
import dev.synod.testing.Cases;
import dev.synod.testing.Large;
import dev.synod.testing.Scaled;
import org.junit.jupiter.api.Test;

@Scaled
@Large
class ElectionSimulationTest {

  private static final long SEEDS = Cases.of(20, 40);

  @Test
  void onALinearizableStoreEveryPromiseHoldsUnderEveryFault() {
    PatternScenario scenario = ElectionScenario.on(StoreModel.LINEARIZABLE);
    PatternTotals totals = Campaigns.run(scenario, SEEDS);

    Campaigns.assertBreaksOnly(scenario, totals);
    Campaigns.assertEveryFaultOccurs(totals, StoreModel.LINEARIZABLE);
    Campaigns.assertProcessesLackWhatTheyNeed(totals);
    assertThat(totals.activity().get("held")).isGreaterThan(SEEDS * 3);
  }

  @Test
  void aFailOverOfAnAsynchronousStoreMakesTwoLeadersUnderDifferentEpochs() {
    PatternScenario scenario = ElectionScenario.on(StoreModel.ASYNC);
    PatternTotals totals = Campaigns.run(scenario, SEEDS);

    Campaigns.assertBreaksOnly(scenario, totals, ElectionScenario.ONE_LEADER);
    Campaigns.assertEveryFaultOccurs(totals, StoreModel.ASYNC);
  }
}
