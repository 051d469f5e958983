package dev.synod.prover.pattern.limit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.limit.AdaptiveLimit;
import dev.synod.patterns.limit.LimitOptions;
import dev.synod.patterns.limit.LimitOptions.Algorithm;
import dev.synod.prover.campaign.PatternRun;
import dev.synod.prover.campaign.PatternScenario;
import dev.synod.prover.campaign.PatternTotals;
import dev.synod.prover.coordination.StoreModel;
import dev.synod.prover.pattern.Campaigns;
import dev.synod.prover.pattern.limit.Overload.Score;
import dev.synod.testing.Cases;
import dev.synod.testing.Large;
import dev.synod.testing.Scaled;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Large
class LimitsSimulationTest {

  private static final long SEEDS = Cases.of(4, 6);

  @Scaled
  @ParameterizedTest
  @EnumSource(StoreModel.class)
  void everyPromiseHoldsUnderOverloadAndUnderFaults(StoreModel store) {
    PatternScenario scenario = LimitsScenario.on(store);
    PatternTotals totals = Campaigns.run(scenario, SEEDS);

    Campaigns.assertBreaksOnly(scenario, totals);
    assertThat(totals.faults())
        .containsKeys("crash", "long-pause", "lost-reply", "late-request", "lost-hint");
  }

  /** In this seed, a clock of whole seconds is set back three times by parts of one. */
  @Test
  void processesThatDisagreeOnTheTimeFreeNoPermitsForEachOther() {
    PatternRun run = LimitsScenario.on(StoreModel.LINEARIZABLE).run(99, false);

    assertThat(run.broken()).isEmpty();
  }

  @Test
  void increaseAndDecreaseByDropsAloneKeepsMostOfTheCapacityUseful() {
    for (long seed = 0; seed < 4; seed++) {
      List<Score> scores =
          Overload.run(
              LimitsScenario.course(seed),
              host -> new AdaptiveLimit(host, LimitOptions.of(Algorithm.AIMD))::admission);
      for (Score score : scores) {
        assertThat(score.usefulShare()).as("seed %d: %s", seed, score).isGreaterThan(0.6);
      }
    }
  }

  @Test
  void withoutALimitNoAnswerComesInTime() {
    Score first = Overload.run(LimitsScenario.course(0), host -> open -> Overload.OPEN).getFirst();

    assertThat(first.usefulShare()).isLessThan(0.1);
  }
}
