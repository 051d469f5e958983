package dev.synod.prover.pattern.lock;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.evidence.Evidence;
import dev.synod.core.evidence.Evidence.Finding;
import dev.synod.core.guarantee.Verdict;
import dev.synod.prover.campaign.PatternCampaign;
import dev.synod.prover.campaign.PatternFindings;
import dev.synod.prover.campaign.PatternRun;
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
class LockSimulationTest {

  private static final long SEEDS = Cases.of(30, 60);

  @Test
  @Large
  void onALinearizableStoreEveryPromiseHoldsUnderEveryFault() {
    PatternScenario scenario = LockScenario.on(StoreModel.LINEARIZABLE);
    PatternTotals totals = Campaigns.run(scenario, SEEDS);

    Campaigns.assertBreaksOnly(scenario, totals);
    Campaigns.assertEveryFaultOccurs(totals, StoreModel.LINEARIZABLE);
    Campaigns.assertProcessesLackWhatTheyNeed(totals);
    assertThat(totals.faults()).as("releases").containsKey(PatternFault.LOST_WRITE.label());
    assertThat(totals.operations()).isGreaterThan(SEEDS * 100);
    assertThat(totals.activity().get("refused-stale-tokens")).isPositive();
  }

  /** A holder that was paused, or a request that was late: no store averts either. */
  @Test
  @Large
  void withoutAGuardHoldersInterleaveOnAnyStore() {
    PatternScenario scenario = LockScenario.on(StoreModel.LINEARIZABLE);
    PatternTotals totals = Campaigns.run(scenario, 20);

    assertThat(totals.broken()).containsKey(LockedResources.UNGUARDED_EXCLUSION.id());
  }

  @Test
  @Large
  void aFailOverOfAnAsynchronousStoreMakesTwoHoldersAndTheGuardStillHolds() {
    PatternScenario scenario = LockScenario.on(StoreModel.ASYNC);
    PatternTotals totals = Campaigns.run(scenario, SEEDS);

    Campaigns.assertBreaksOnly(scenario, totals, LockScenario.ONE_HOLDER);
    Campaigns.assertEveryFaultOccurs(totals, StoreModel.ASYNC);
  }

  @Test
  @Large
  void theEvidenceTellsWhatIsBrokenAndHowToSeeIt() {
    PatternScenario scenario = LockScenario.on(StoreModel.ASYNC);
    PatternTotals totals = Campaigns.until(LockScenario.ONE_HOLDER.id(), scenario, SEEDS);
    Evidence evidence = PatternFindings.evidence(scenario, 0, totals);

    assertThat(evidence.findings())
        .filteredOn(finding -> finding.verdict() instanceof Verdict.Violated)
        .extracting(Finding::guarantee)
        .containsExactly(LockScenario.ONE_HOLDER);
    assertThat(evidence.counterexample()).isNotNull();
    assertThat(evidence.counterexample().replay())
        .isEqualTo("./synod prove lock --store async --seed " + evidence.counterexample().seed());
    assertThat(evidence.counterexample().faults()).anyMatch(fault -> fault.contains("fail-over"));
    assertThat(evidence.counterexample().diagram().marks()).isNotEmpty();
    assertThat(PatternFindings.unpromised(scenario, totals)).hasSize(1);
  }

  @Test
  void theTraceOfASeedTellsWhoHeldWhatUnderWhichTokenAndWhichFaultOccurred() {
    PatternRun run = LockScenario.on(StoreModel.ASYNC).run(6, true);

    assertThat(run.trace())
        .anyMatch(line -> line.what().matches("holds resource-[01] with token \\d+"))
        .anyMatch(line -> line.what().startsWith("✗ "));
    assertThat(run.faultsUntil(Long.MAX_VALUE)).isNotEmpty();
  }

  @Test
  void recordingARunDoesNotChangeIt() {
    PatternScenario scenario = LockScenario.on(StoreModel.ASYNC);

    assertThat(scenario.run(3, true).traceHash()).isEqualTo(scenario.run(3, false).traceHash());
  }

  @Test
  @Large
  void howManyWorkersThereAreChangesNothing() {
    PatternScenario scenario = LockScenario.on(StoreModel.ASYNC);

    assertThat(PatternCampaign.run(scenario, 5, 20, 4, totals -> true, () -> false))
        .isEqualTo(PatternCampaign.run(scenario, 5, 20, 1, totals -> true, () -> false));
  }
}
