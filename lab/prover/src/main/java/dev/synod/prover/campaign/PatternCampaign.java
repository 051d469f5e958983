package dev.synod.prover.campaign;

import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Runs the seeds of a pattern's scenario in parallel. The totals do not depend on the number of
 * threads.
 */
public final class PatternCampaign {

  private PatternCampaign() {}

  /**
   * Runs seeds until all are done, {@code stop} is true, or the totals so far are enough.
   *
   * @param workers the number of parallel runs
   * @param goesOn gets the totals after each seed, in their order
   * @param stop checked before each run
   * @throws IllegalStateException if the prover itself fails; the message has the command that
   *     repeats the run
   */
  public static PatternTotals run(
      PatternScenario scenario,
      long firstSeed,
      long seeds,
      int workers,
      Predicate<PatternTotals> goesOn,
      BooleanSupplier stop) {
    return Workers.sum(
        PatternTotals.NONE,
        0,
        seeds,
        workers,
        position -> scenario.run(firstSeed + position, false),
        position -> scenario.replay(firstSeed + position),
        PatternTotals::plus,
        (run, totals) -> goesOn.test(totals),
        stop);
  }
}
