package dev.synod.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.protocol.NodeId;
import dev.synod.simulator.fault.FaultKind;
import dev.synod.simulator.fault.FaultMix;
import dev.synod.simulator.fault.FaultSchedule;
import dev.synod.simulator.fault.Shrinker;
import dev.synod.testing.Cases;
import dev.synod.testing.Large;
import dev.synod.testing.Scaled;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Schedules drawn by swarm, against the echo protocol. */
@Scaled
@Large
class FaultsSimulationTest {

  private static final int SEEDS = Cases.of(25, 60);

  @Test
  void everyKindOfFaultTakesEffect() {
    Map<String, Long> counts = new LinkedHashMap<>();
    for (long seed = 0; seed < SEEDS; seed++) {
      World world = EchoWorlds.world(seed);
      world.runUntil(EchoWorlds.END_NANOS);
      world.faultCounts().counts().forEach((kind, count) -> counts.merge(kind, count, Long::sum));
    }
    System.out.println("faults in " + SEEDS + " seeds: " + counts);
    assertThat(counts).allSatisfy((kind, count) -> assertThat(count).isPositive());
  }

  @ParameterizedTest
  @EnumSource(
      value = FaultKind.class,
      mode = EnumSource.Mode.EXCLUDE,
      names = {"TORN_WRITE", "LOST_WRITE"})
  void aKindTakesEffectWithoutTheOthers(FaultKind kind) {
    FaultMix mix = FaultMix.parse(kind.label() + "=100");
    long count = 0;
    for (long seed = 0; seed < 30 && count == 0; seed++) {
      FaultSchedule schedule = EchoWorlds.schedule(seed, mix);
      World world = EchoWorlds.world(seed, schedule, WorldSpec.PROMISES);
      world.runUntil(EchoWorlds.END_NANOS);
      count += world.faultCounts().of(kind);
    }
    assertThat(count).isPositive();
  }

  @Test
  void withTheGateWhatWasAcknowledgedIsNeverForgotten() {
    for (long seed = 0; seed < SEEDS; seed++) {
      World world = EchoWorlds.world(seed);
      world.runUntil(EchoWorlds.END_NANOS);
      assertThat(world.violation()).as("seed %d", seed).isNull();
    }
  }

  @Test
  void withoutTheGateItIsForgottenAndTheScheduleShrinksToACrash() {
    for (long seed = 0; seed < SEEDS; seed++) {
      FaultSchedule schedule = EchoWorlds.schedule(seed, FaultMix.all());
      if (forgets(seed, schedule)) {
        long failing = seed;
        Predicate<FaultSchedule> stillFails = candidate -> forgets(failing, candidate);
        FaultSchedule shrunk = Shrinker.shrink(schedule, stillFails, 2_000);
        assertThat(forgets(seed, shrunk)).isTrue();
        assertThat(shrunk.faults()).as("seed %d", seed).hasSizeLessThanOrEqualTo(3);
        return;
      }
    }
    throw new AssertionError("no seed shows that the gate is missing");
  }

  private static boolean forgets(long seed, FaultSchedule schedule) {
    World world = EchoWorlds.world(seed, schedule, message -> false);
    world.runUntil(EchoWorlds.END_NANOS);
    Violation violation = world.violation();
    return violation != null && violation.breach().guarantee().equals(EchoProtocol.REMEMBERED);
  }

  @Test
  void afterHealingAllNodesRunExceptThoseWhoseDiskRotted() {
    for (long seed = 0; seed < SEEDS; seed++) {
      World world = EchoWorlds.world(seed);
      world.runUntil(EchoWorlds.FAULT_NANOS);
      assertThat(world.lost()).as("seed %d", seed).hasSizeLessThanOrEqualTo(2);
      for (NodeId node : IntStream.range(0, 5).mapToObj(NodeId::new).toList()) {
        assertThat(world.up(node)).as("seed %d, %s", seed, node).isNotEqualTo(isLost(world, node));
      }
    }
  }

  private static boolean isLost(World world, NodeId node) {
    return world.lost().contains(node);
  }

  @Test
  void aSeedHasTheSameFaultsInEachRun() {
    World first = EchoWorlds.world(3);
    World second = EchoWorlds.world(3);
    first.runUntil(EchoWorlds.END_NANOS);
    second.runUntil(EchoWorlds.END_NANOS);
    assertThat(first.faultCounts().counts()).isEqualTo(second.faultCounts().counts());
  }
}
