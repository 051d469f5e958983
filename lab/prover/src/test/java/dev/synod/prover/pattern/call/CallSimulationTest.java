package dev.synod.prover.pattern.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.prover.campaign.PatternScenario;
import dev.synod.prover.campaign.PatternTotals;
import dev.synod.prover.pattern.Campaigns;
import dev.synod.testing.Cases;
import dev.synod.testing.Large;
import dev.synod.testing.Scaled;
import org.junit.jupiter.api.Test;

@Scaled
@Large
class CallSimulationTest {

  private static final long SEEDS = Cases.of(15, 30);

  @Test
  void everyPromiseHoldsWhateverTheServiceSuffersFrom() {
    PatternScenario scenario = CallScenario.withoutStore();
    PatternTotals totals = Campaigns.run(scenario, SEEDS);

    Campaigns.assertBreaksOnly(scenario, totals);
    assertThat(totals.faults())
        .containsOnlyKeys(
            "paused-client", "service-away", "service-busy", "service-silent", "service-slow");
    assertThat(totals.activity().get("done")).isGreaterThan(SEEDS * 150);
  }
}
