package dev.synod.prover.pattern;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.prover.campaign.PatternRun;
import dev.synod.prover.campaign.PatternScenario;
import dev.synod.testing.AnotherJvm;
import dev.synod.testing.Integration;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReplaySimulationTest {

  /** Prints the runs, for a test in another process. */
  public static void main(String[] arguments) {
    runs().forEach(System.out::println);
  }

  private static List<String> runs() {
    Scenarios scenarios = new Scenarios();
    List<String> runs = new ArrayList<>();
    for (String pattern : scenarios.patterns()) {
      for (String store : scenarios.stores()) {
        PatternScenario scenario = scenarios.scenario(pattern, store);
        long seed = runs.size();
        PatternRun run = scenario.run(seed, false);
        runs.add(
            "%s on %s, seed %d: hash %s, %d steps, faults %s"
                .formatted(pattern, store, seed, run.traceHash(), run.steps(), run.faults()));
      }
    }
    return runs;
  }

  /** One process runs all patterns, since its start takes longer than most runs. */
  @Integration
  @Test
  void aSeedGivesTheSameRunInAnotherProcess() throws IOException, InterruptedException {
    List<String> options = List.of("-Djdk.virtualThreadScheduler.parallelism=1");
    assertThat(AnotherJvm.run(ReplaySimulationTest.class, options)).isEqualTo(runs());
  }
}
