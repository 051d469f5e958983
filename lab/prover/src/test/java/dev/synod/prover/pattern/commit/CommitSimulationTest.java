package dev.synod.prover.pattern.commit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.prover.campaign.PatternScenario;
import dev.synod.prover.campaign.PatternScenarios;
import dev.synod.prover.campaign.PatternTotals;
import dev.synod.prover.coordination.PatternFault;
import dev.synod.prover.coordination.StoreModel;
import dev.synod.prover.mutation.FirstSeeds;
import dev.synod.prover.mutation.Mutant;
import dev.synod.prover.mutation.MutantCompiler;
import dev.synod.prover.mutation.MutantLibrary;
import dev.synod.prover.pattern.Campaigns;
import dev.synod.testing.Cases;
import dev.synod.testing.Large;
import dev.synod.testing.Scaled;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Large
class CommitSimulationTest {

  private static final long SEEDS = Cases.of(8, 15);
  private static final MutantCompiler COMPILER =
      MutantLibrary.patterns(System.getProperty("java.class.path"));

  @Scaled
  @Test
  void onALinearizableStoreEveryPromiseHoldsUnderEveryFault() {
    PatternScenario scenario = CommitScenario.on(StoreModel.LINEARIZABLE);
    PatternTotals totals = Campaigns.run(scenario, SEEDS);

    Campaigns.assertBreaksOnly(scenario, totals);
    assertThat(totals.faults().keySet())
        .contains(
            PatternFault.CRASH_BEFORE_CALL.label(),
            PatternFault.CRASH_AFTER_CALL.label(),
            PatternFault.LONG_PAUSE.label(),
            PatternFault.LATE_REQUEST.label(),
            PatternFault.STORE_RESTART.label());
    assertThat(totals.activity().get("committed")).isGreaterThan(SEEDS * 100);
    assertThat(totals.activity().get("rolled-back")).isGreaterThan(SEEDS * 10);
    assertThat(totals.activity().get("undecided")).isPositive();
  }

  @Scaled
  @Test
  void nothingIsAnsweredThatASynchronousStandbyLacks() {
    Campaigns.assertNothingIsAnsweredThatAStandbyLacks(CommitScenario.on(StoreModel.SYNC), SEEDS);
  }

  /** A lost decision is decided again; a lost era leaves what is in doubt to people. */
  @Test
  void aFailOverOfAnAsynchronousStoreForgetsDecisions() {
    PatternScenario scenario = CommitScenario.on(StoreModel.ASYNC);

    PatternTotals totals = Campaigns.until(CommitScenario.ONE_END.id(), scenario, 75);

    assertThat(totals.broken()).containsKey(CommitScenario.ONE_END.id());
  }

  /** The last column is the most seeds that finding the bug may take. */
  @ParameterizedTest
  @CsvSource({
    "commits-without-a-vote, one-end, 20",
    "branch-stays-open, nothing-left, 20",
    "era-never-ends, recovered, 50",
    "manual-end-is-hidden, true-report, 20",
  })
  void aMutantIsCaught(String id, String guarantee, long seeds) {
    Mutant mutant =
        MutantLibrary.mutants("commit").stream()
            .filter(one -> one.id().equals(id))
            .findFirst()
            .orElseThrow();
    PatternScenario scenario =
        COMPILER.load(mutant, PatternScenarios.class).scenario("commit", "linearizable");

    PatternTotals totals = FirstSeeds.until(guarantee, scenario, "commit." + id, seeds);

    assertThat(totals.broken()).as("%s within %d seeds", id, seeds).containsKey(guarantee);
    assertThat(mutant.caughtBy()).contains(guarantee);
    long seed = FirstSeeds.ofPattern("commit." + id) + totals.seeds() - 1;
    assertThat(CommitScenario.on(StoreModel.LINEARIZABLE).run(seed, false).broken())
        .as("the original at seed %d", seed)
        .noneMatch(broken -> broken.guarantee().id().equals(guarantee));
  }

  @Tag("soak")
  @ParameterizedTest
  @CsvSource({
    "decision-after-commit, one-end, 50",
    "forgotten-too-early, one-end, 100",
    "presumed-commit, one-end, 20",
    "recovery-forgets-for-others, one-end, 20",
    "recovery-presumes-for-strangers, one-end, 20",
    "rolls-back-unwritten, one-end, 20",
    "unknown-is-rolled-back, one-end, 200",
    "long-work-is-given-up, true-report, 400",
  })
  void theOtherMutantsOfTheseGuaranteesAreCaught(String id, String guarantee, long seeds) {
    aMutantIsCaught(id, guarantee, seeds);
  }
}
