package dev.synod.prover.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.guarantee.Consistency;
import dev.synod.core.guarantee.Guarantee;
import dev.synod.core.protocol.Family;
import dev.synod.prover.run.Result;
import dev.synod.prover.run.Run;
import dev.synod.prover.run.RunSpec;
import dev.synod.prover.workload.Workload;
import dev.synod.prover.workload.WrittenValues;
import dev.synod.simulator.fault.FaultMix;
import dev.synod.testing.Large;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What seeds draw. */
class SwarmScenarioTest {

  private static final Pattern SET = Pattern.compile("--set (\\S+)=(\\S+)");

  private static SwarmScenario usual(String protocol) {
    return new SwarmScenario(Families.named(protocol).orElseThrow(), 3, FaultMix.all());
  }

  private static Stream<RunSpec> specs(Scenario scenario, int seeds) {
    return LongStream.range(0, seeds).mapToObj(scenario::spec);
  }

  @ParameterizedTest
  @ValueSource(strings = {"primary-standby", "leaderless", "multi-leader", "partitioned"})
  @Large
  void replayNamesTheDrawnOptionsAndGivesTheSameRun(String protocol) {
    SwarmScenario scenario = usual(protocol);
    long[] varied =
        LongStream.range(0, 30).filter(seed -> scenario.replay(seed).contains("--set")).toArray();

    assertThat(varied.length).isBetween(5, 25);
    for (long seed : varied) {
      named(scenario, seed).require(scenario.family(), SwarmScenario.any(3));
    }
    SwarmScenario again =
        new SwarmScenario(scenario.family(), 3, FaultMix.all(), named(scenario, varied[0]), null);
    assertThat(Run.of(again.spec(varied[0])).traceHash())
        .isEqualTo(Run.of(scenario.spec(varied[0])).traceHash());
  }

  private static Settings named(Scenario scenario, long seed) {
    SortedMap<String, String> values = new TreeMap<>();
    SET.matcher(scenario.replay(seed))
        .results()
        .forEach(option -> values.put(option.group(1), option.group(2)));
    return new Settings(values);
  }

  @Test
  void levelThatAUserAsksForKeepsTheUsualOptions() {
    Family family = Families.named("primary-standby").orElseThrow();
    Scenario asked =
        new SwarmScenario(family, 3, FaultMix.all(), Settings.NONE, Consistency.LINEARIZABLE);

    assertThat(LongStream.range(0, 50).mapToObj(asked::replay)).noneMatch(SET.asPredicate());
  }

  @Test
  void guaranteesOfVariantsAreKnown() {
    assertThat(usual("leaderless").occasional())
        .extracting(Guarantee::id)
        .contains("seen-before-replaced", "causal-convergence");
  }

  @Test
  void someClientsDeleteAndWriteAllKindsOfValuesToManyKeys() {
    List<Workload.Asks.Mix> mixes =
        specs(usual("raft"), 100)
            .map(spec ->
                (Workload.Asks.Mix) spec.workload().groups().getFirst().shares().getFirst().asks())
            .toList();

    assertThat(mixes)
        .anyMatch(mix -> mix.values().deletePercent() > 0)
        .anyMatch(mix -> mix.keys().keys() > 10)
        .extracting(mix -> mix.values().kind())
        .contains(WrittenValues.Kind.values());
  }

  @Test
  @Large
  void someRunsHaveThousandsOfOperations() {
    RunSpec busy =
        specs(usual("abd"), 2_000)
            .filter(spec -> spec.workload().groups().size() == 8)
            .findFirst()
            .orElseThrow();

    assertThat(Run.of(busy).answered()).isGreaterThan(4_000);
  }

  @ParameterizedTest
  @CsvSource({"raft, false", "pbft, true"})
  @Large
  void onlySomeProtocolsHaveToGoOnWhenTheNetworkStaysSlow(String protocol, boolean goesOn) {
    Family family = Families.named(protocol).orElseThrow();
    Scenario slow = new SwarmScenario(family, 4, FaultMix.parse("slow-network=100"));
    RunSpec spec =
        specs(slow, 20)
            .filter(each -> !each.schedule().faults().isEmpty())
            .findFirst()
            .orElseThrow();

    Result result = Run.of(spec);

    assertThat(result.failure()).isNull();
    assertThat(result.faultCounts().counts().get("slow-network")).isPositive();
    assertThat(result.activity().finalReads() > 0).isEqualTo(goesOn);
  }
}
