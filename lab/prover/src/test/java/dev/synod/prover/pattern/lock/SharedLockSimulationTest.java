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
class SharedLockSimulationTest {

  private static final long SEEDS = Cases.of(25, 50);

  @Test
  void readersAndWritersExcludeEachOtherAndPermitsAreCountedUnderEveryFault() {
    PatternScenario scenario = SharedLockScenario.on(StoreModel.LINEARIZABLE);
    PatternTotals totals = Campaigns.run(scenario, SEEDS);

    Campaigns.assertBreaksOnly(scenario, totals);
    Campaigns.assertEveryFaultOccurs(totals, StoreModel.LINEARIZABLE);
    assertThat(totals.activity().get("held")).isGreaterThan(SEEDS * 30);
  }

  @Test
  void aFailOverOfAnAsynchronousStoreLetsAWriterInBesideOthers() {
    PatternScenario scenario = SharedLockScenario.on(StoreModel.ASYNC);
    PatternTotals totals = Campaigns.run(scenario, SEEDS);

    Campaigns.assertBreaksOnly(scenario, totals, SharedLockScenario.ONE_WRITER);
  }
}
