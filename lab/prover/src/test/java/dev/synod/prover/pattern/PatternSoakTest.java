package dev.synod.prover.pattern;

import dev.synod.prover.campaign.PatternScenario;
import dev.synod.prover.coordination.StoreModel;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** More seeds than a build has time for. */
@Tag("soak")
class PatternSoakTest {

  private static final long SEEDS = 1_000;

  private static List<String> patterns() {
    return new Scenarios().patterns();
  }

  @ParameterizedTest
  @MethodSource("patterns")
  void onALinearizableStoreEveryPromiseHoldsUnderEveryFault(String pattern) {
    PatternScenario scenario = new Scenarios().scenario(pattern, StoreModel.LINEARIZABLE.label());
    Campaigns.assertBreaksOnly(scenario, Campaigns.run(scenario, SEEDS));
  }
}
