package dev.synod.prover.pattern.task;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.guarantee.Guarantee;
import dev.synod.prover.campaign.PatternScenario;
import dev.synod.prover.campaign.PatternTotals;
import dev.synod.prover.coordination.StoreModel;
import dev.synod.prover.pattern.Campaigns;
import dev.synod.testing.Large;
import org.junit.jupiter.api.Test;

@Large
class OutboxSimulationTest {

  private final PatternScenario scenario = OutboxScenario.create();

  @Test
  void everyGuaranteeIsExercisedAndHoldsUnderEveryFault() {
    PatternTotals totals = Campaigns.run(scenario, 32);

    Campaigns.assertBreaksOnly(scenario, totals);
    Campaigns.assertEveryFaultOccurs(totals, StoreModel.LINEARIZABLE);
    Campaigns.assertProcessesLackWhatTheyNeed(totals);
    assertThat(totals.faults())
        .containsKeys(
            "old-version", "disk-stall", "hung-handler", "computing-handler", "crashing-handler");
    assertThat(totals.tried())
        .containsAll(scenario.occasional().stream().map(Guarantee::id).toList());
    assertThat(totals.activity())
        .containsKeys("commits-out-of-order", "duplicate-ids", "lock-waits", "dead-letters")
        .containsKeys("duplicates-at-the-consumer", "duplicates-of-unflushed-commits")
        .containsKeys("shared-polls", "priorities-held-by-a-key", "rollbacks-of-schedules")
        .containsKeys("missed-runs-skipped", "missed-runs-made-up")
        .containsKeys("overlaps-skipped", "overlaps-waited-for")
        .containsKeys("removed-schedules", "undeclared-schedules", "paused-schedules");
  }
}
