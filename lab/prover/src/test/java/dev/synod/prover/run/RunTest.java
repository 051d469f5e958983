package dev.synod.prover.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.guarantee.Witness;
import dev.synod.core.protocol.NodeId;
import dev.synod.prover.run.TinyStore.Flaw;
import dev.synod.prover.workload.KeySkew;
import dev.synod.prover.workload.Workload;
import dev.synod.simulator.Violation;
import dev.synod.simulator.fault.Fault;
import dev.synod.simulator.fault.FaultKind;
import dev.synod.testing.Large;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RunTest {

  private static final List<Fault> CRASH = List.of(TinyScenario.CULPRIT);
  private static final KeySkew MANY_KEYS = KeySkew.zipf(5_000, 0);

  private static Result.Failure failure(Flaw flaw, long seed) {
    Result result = Run.of(new TinyScenario(flaw, any -> CRASH).spec(seed));
    return Objects.requireNonNull(result.failure(), "nothing failed in seed " + seed);
  }

  @Test
  @Large
  void aStoreThatIsRightKeepsItsPromisesInEverySeed() {
    for (long seed = 0; seed < 200; seed++) {
      Result result = Run.of(new TinyScenario(Flaw.NONE, any -> CRASH).spec(seed));

      assertThat(result.failure()).as("seed %d", seed).isNull();
      assertThat(result.undecided()).as("seed %d", seed).isNull();
      assertThat(result.faultCounts().of(FaultKind.CRASH)).as("seed %d", seed).isEqualTo(1);
      assertThat(result.operations()).as("seed %d", seed).isGreaterThan(20);
      assertThat(result.answered()).as("seed %d", seed).isBetween(1L, result.operations());
    }
  }

  @Test
  void aStoreThatForgetsIsNotLinearizable() {
    Result.Failure failure = failure(Flaw.FORGETS_AT_CRASH, 1);

    assertThat(failure.witness().guarantee().id()).isEqualTo("linearizable");
    assertThat(failure.witness()).isInstanceOf(Witness.OfCalls.class);
    assertThat(failure.atNanos()).isGreaterThan(60_000_000);
  }

  @Test
  void aClusterThatNeverServesAgainHasNotRecovered() {
    Result.Failure failure = failure(Flaw.SILENT_AFTER_CRASH, 1);

    assertThat(failure.witness().guarantee()).isEqualTo(Run.RECOVERY);
    assertThat(failure.witness().explanation())
        .contains("some client groups received no response within 1200 ms")
        .contains("n0: silent");
  }

  @Test
  void aClusterThatIsDownForeverHasNotRecovered() {
    Fault rot = new Fault.BitRot(50_000_000, new NodeId(0));
    Result result =
        Run.of(new TinyScenario(Flaw.NONE, any -> List.of(rot, TinyScenario.CULPRIT)).spec(3));

    assertThat(Objects.requireNonNull(result.failure()).witness().explanation())
        .contains("n0: down");
  }

  @Test
  void whoHardlyEverAsksIsNotTakenForSomebodyWhoIsNotServed() {
    RunSpec spec = withArrivals(new TinyScenario(Flaw.NONE, any -> CRASH).spec(1), 0.01);

    assertThat(Run.of(spec).failure()).isNull();
  }

  @Test
  void whoAsksAndIsNotServedShows() {
    RunSpec spec =
        withArrivals(new TinyScenario(Flaw.SILENT_AFTER_CRASH, any -> CRASH).spec(1), 100);

    Result.Failure failure = Objects.requireNonNull(Run.of(spec).failure());
    assertThat(failure.witness().guarantee()).isEqualTo(Run.RECOVERY);
  }

  private static RunSpec withArrivals(RunSpec spec, double perSecond) {
    Workload.Group group = spec.workload().groups().getFirst();
    Workload.Arrival open = new Workload.Arrival.Open(perSecond);
    return with(spec, List.of(new Workload.Group(group.place(), 1, open, group.shares())));
  }

  // ---- after the healing

  /** Nobody reads, and hardly any key is written twice: only the last reads can tell. */
  @Test
  void anAcknowledgedWriteThatWasLostShowsThoughNobodyAsksForItsKeyAgain() {
    RunSpec spec = asking(Flaw.FORGETS_AT_CRASH, new Workload.Asks.Mix(MANY_KEYS, 0, 0));

    Result.Failure failure = Objects.requireNonNull(Run.of(spec).failure());

    assertThat(failure.witness().guarantee().id()).isEqualTo("linearizable");
  }

  @Test
  void whatCannotBeReadAnyMoreHasNotRecovered() {
    RunSpec spec = asking(Flaw.WRITES_ONLY_AFTER_CRASH, new Workload.Asks.Mix(MANY_KEYS, 0, 0));

    Result.Failure failure = Objects.requireNonNull(Run.of(spec).failure());

    assertThat(failure.witness().guarantee()).isEqualTo(Run.RECOVERY);
    assertThat(failure.witness().explanation())
        .contains("117 of 117 final reads of written keys received no response");
  }

  @Test
  void whoWritesIsNotServedByAnswersToReads() {
    RunSpec spec = asking(Flaw.READS_ONLY_AFTER_CRASH, new Workload.Asks.Mix(MANY_KEYS, 90, 0));

    Result.Failure failure = Objects.requireNonNull(Run.of(spec).failure());

    assertThat(failure.witness().guarantee()).isEqualTo(Run.RECOVERY);
    assertThat(failure.witness().explanation()).contains("some client groups received no response");
  }

  @Test
  void whoOnlyReadsIsServedByAnswersToReads() {
    RunSpec spec = asking(Flaw.READS_ONLY_AFTER_CRASH, new Workload.Asks.Mix(MANY_KEYS, 100, 0));

    assertThat(Run.of(spec).failure()).isNull();
  }

  @Test
  void whereKeysAreFewEachIsReadByWayOfEveryNode() {
    for (long seed = 0; seed < 20; seed++) {
      Result result = Run.of(new TinyScenario(Flaw.NONE, any -> CRASH).spec(seed));
      assertThat(result.activity().finalReads()).as("seed %d", seed).isEqualTo(2 * 3);
    }
  }

  @Test
  void whereKeysAreManyEachIsReadOnce() {
    RunSpec spec = asking(Flaw.NONE, new Workload.Asks.Mix(MANY_KEYS, 0, 0));

    Result result = Run.of(spec);

    assertThat(result.failure()).isNull();
    assertThat(result.activity().finalReads()).isBetween(22L, result.operations());
  }

  @Test
  void plannedFaultsAreCountedApartFromThoseThatTookEffect() {
    Fault late = new Fault.Crash(TinyScenario.HEAL_NANOS + 1, new NodeId(1), 1);
    Result result =
        Run.of(new TinyScenario(Flaw.NONE, any -> List.of(TinyScenario.CULPRIT, late)).spec(1));

    assertThat(result.planned()).containsExactly(Map.entry("crash", 2L));
    assertThat(result.faultCounts().of(FaultKind.CRASH)).isEqualTo(1);
  }

  private static RunSpec asking(Flaw flaw, Workload.Asks asks) {
    RunSpec spec = new TinyScenario(flaw, any -> CRASH).spec(1);
    List<Workload.Group> groups =
        spec.workload().groups().stream()
            .map(group ->
                new Workload.Group(
                    group.place(),
                    group.sessions(),
                    group.arrival(),
                    List.of(new Workload.Share(1, asks))))
            .toList();
    return with(spec, groups);
  }

  private static RunSpec with(RunSpec spec, List<Workload.Group> groups) {
    return new RunSpec(
        spec.seed(),
        spec.protocol(),
        spec.members(),
        spec.latencies(),
        spec.network(),
        new Workload(groups, spec.workload().patience()),
        spec.operator(),
        spec.schedule(),
        spec.expected(),
        0);
  }

  @Test
  void aNodeThatThrowsIsAViolation() {
    assertThat(failure(Flaw.BREAKS_AT_RESTART, 1).witness().guarantee())
        .isEqualTo(Violation.STEPS_COMPLETE);
  }

  @Test
  @Large
  void equalTrialsGiveEqualResults() {
    TinyScenario scenario = new TinyScenario(Flaw.NONE, any -> CRASH);
    for (long seed = 0; seed < 20; seed++) {
      Result first = Run.of(scenario.spec(seed));
      Result second = Run.of(scenario.spec(seed));

      assertThat(second).usingRecursiveComparison().as("seed %d", seed).isEqualTo(first);
    }
    assertThat(Run.of(scenario.spec(0)).traceHash())
        .isNotEqualTo(Run.of(scenario.spec(1)).traceHash());
  }

  @Test
  @Large
  void askingWhetherToStopChangesNothing() {
    TinyScenario scenario = new TinyScenario(Flaw.FORGETS_AT_CRASH, any -> CRASH);

    assertThat(Run.of(scenario.spec(1), () -> false))
        .usingRecursiveComparison()
        .isEqualTo(Run.of(scenario.spec(1)));
  }

  @Test
  void aRunThatIsStoppedHasNoResult() {
    TinyScenario scenario = TinyScenario.calm();
    assertThat(Run.of(scenario.spec(1), () -> true)).isNull();

    AtomicInteger asked = new AtomicInteger();
    assertThat(Run.of(scenario.spec(1), () -> asked.incrementAndGet() > 2)).isNull();
  }

  @Test
  void thePictureShowsTheSameRun() {
    RunSpec spec = new TinyScenario(Flaw.FORGETS_AT_CRASH, any -> CRASH).spec(1);

    Run.Pictured pictured = Run.pictured(spec, 10_000_000);

    assertThat(pictured.result()).usingRecursiveComparison().isEqualTo(Run.of(spec));
    assertThat(pictured.diagram().arrows()).isNotEmpty();
  }
}
