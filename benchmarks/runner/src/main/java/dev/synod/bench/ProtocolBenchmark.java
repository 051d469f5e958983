package dev.synod.bench;

import dev.synod.core.protocol.Family;
import dev.synod.prover.campaign.Campaign;
import dev.synod.prover.campaign.Shard;
import dev.synod.prover.campaign.Totals;
import dev.synod.prover.scenario.SwarmScenario;
import dev.synod.simulator.fault.FaultMix;

/**
 * How fast a protocol is tried on one core: clusters of five nodes with clients, all kinds of
 * faults, all invariants checked after every step and every history checked for linearizability. A
 * seed is five virtual seconds of faults, then recovery.
 */
final class ProtocolBenchmark {

  private static final int SEEDS = 5_000;
  private static final int ROUNDS = 5;

  private ProtocolBenchmark() {}

  static void run(Family family) {
    SwarmScenario scenario = new SwarmScenario(family, 5, FaultMix.all());
    System.out.println(scenario.description() + ", one thread");
    for (int round = 1; round <= ROUNDS; round++) {
      Totals none = Totals.none(scenario.description(), 0, SEEDS, Shard.WHOLE);
      long start = System.nanoTime();
      Totals totals = Campaign.run(scenario, none, 1, (result, soFar) -> {}, () -> false);
      Totals.Sum sum = totals.sum();
      double seconds = (System.nanoTime() - start) / 1e9;
      System.out.printf(
          "round %d: %,.0f seeds/s, %.2f M events/s,"
              + " %,d events and %,d operations per seed, hash %x%n",
          round,
          sum.done() / seconds,
          sum.events() / seconds / 1e6,
          sum.events() / sum.done(),
          sum.operations() / sum.done(),
          sum.hash());
      if (totals.failure() != null) {
        throw new IllegalStateException("seed " + totals.failure() + " fails");
      }
    }
  }
}
