package dev.synod.prover.campaign;

import dev.synod.prover.run.Result;
import dev.synod.prover.run.Run;
import dev.synod.prover.scenario.Scenario;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Runs the seeds of a scenario in parallel. */
public final class Campaign {

  /** Receives each result in the order of the seeds, one at a time. */
  public interface Observer {
    void ran(Result result, Totals totals);
  }

  private Campaign() {}

  /**
   * Runs the remaining seeds until all are done, one fails, or {@code stop} is true. The totals
   * cover the seeds up to the first unfinished one.
   *
   * @param from where to start: {@link Totals#none}, or the totals of an interrupted campaign
   * @param workers the number of parallel runs
   * @param stop checked often, by all workers; it also aborts the runs in progress
   * @throws RuntimeException thrown by the observer, after the runs in progress have ended
   */
  public static Totals run(
      Scenario scenario, Totals from, int workers, Observer observer, BooleanSupplier stop) {
    if (!from.build().equals(BuildHash.IDENTITY)) {
      throw new IllegalArgumentException(
          "these are results of build %s, not of %s".formatted(from.build(), BuildHash.IDENTITY));
    }
    if (!from.scenario().equals(scenario.description())) {
      throw new IllegalArgumentException(
          "these are results of «%s», not of «%s»"
              .formatted(from.scenario(), scenario.description()));
    }
    Shard shard = from.shard();
    return Workers.sum(
        from,
        from.done(),
        from.complete() ? from.done() : shard.share(from.seeds()),
        workers,
        position -> Run.of(scenario.spec(shard.seed(from.firstSeed(), position)), stop),
        position -> scenario.replay(shard.seed(from.firstSeed(), position)),
        Totals::plus,
        (result, totals) -> {
          observer.ran(result, totals);
          return totals.failure() == null;
        },
        stop);
  }

  /**
   * Merges the shards of a campaign.
   *
   * @throws IllegalArgumentException if they are of different campaigns, or one is missing,
   *     duplicate or incomplete
   */
  public static Totals merge(List<Totals> shards) {
    Totals first = shards.getFirst();
    boolean[] seen = new boolean[first.shard().count() + 1];
    for (Totals shard : shards) {
      requireSameCampaign(first, shard);
      if (seen[shard.shard().number()]) {
        throw new IllegalArgumentException("shard " + shard.shard() + " is given twice");
      }
      if (!shard.complete()) {
        throw new IllegalArgumentException("shard " + shard.shard() + " is not complete");
      }
      seen[shard.shard().number()] = true;
    }
    for (int number = 1; number < seen.length; number++) {
      if (!seen[number]) {
        throw new IllegalArgumentException(
            "shard " + number + "/" + first.shard().count() + " is missing");
      }
    }
    return shards.stream().reduce(Totals::plus).orElseThrow();
  }

  private static void requireSameCampaign(Totals first, Totals other) {
    if (!first.build().equals(other.build())) {
      throw new IllegalArgumentException(
          "these are shards of different builds: %s and %s"
              .formatted(first.build(), other.build()));
    }
    if (!first.scenario().equals(other.scenario())
        || first.firstSeed() != other.firstSeed()
        || first.seeds() != other.seeds()
        || first.shard().count() != other.shard().count()) {
      throw new IllegalArgumentException(
          ("these are shards of different campaigns: «%s», %d seeds from %d, in %d,"
                  + " and «%s», %d seeds from %d, in %d")
              .formatted(
                  first.scenario(),
                  first.seeds(),
                  first.firstSeed(),
                  first.shard().count(),
                  other.scenario(),
                  other.seeds(),
                  other.firstSeed(),
                  other.shard().count()));
    }
  }
}
