package dev.synod.prover.campaign;

import dev.synod.core.guarantee.Verdict;
import dev.synod.prover.run.Result;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The sum of the results of a campaign, or of one shard.
 *
 * @param build the program, see {@link BuildHash}; results of different programs are never added
 * @param scenario the scenario's description; results of different scenarios are never added
 * @param firstSeed the campaign's first seed
 * @param seeds the number of seeds of the whole campaign
 * @param shard the part of the seeds that these totals cover
 * @param done how many of the shard's seeds are done, in order
 * @param events the number of simulated events
 * @param operations the number of client operations
 * @param answered how many were answered in time
 * @param undecided the number of seeds that a checker could not decide
 * @param effort the cost of checking the histories
 * @param planned the faults of the schedules
 * @param faults the faults that took effect
 * @param activity other counts, such as reconfigurations
 * @param hash over all runs
 * @param failure the first seed that failed; null if none did
 */
public record Totals(
    String build,
    String scenario,
    long firstSeed,
    long seeds,
    Shard shard,
    long done,
    long events,
    long operations,
    long answered,
    long undecided,
    Verdict.Effort effort,
    Map<String, Long> planned,
    Map<String, Long> faults,
    Map<String, Long> activity,
    long hash,
    @Nullable Failed failure) {

  /** The seed that failed, and the id of the violated guarantee. */
  public record Failed(long seed, String guarantee) {}

  public Totals {
    planned = Collections.unmodifiableMap(new TreeMap<>(planned));
    faults = Collections.unmodifiableMap(new TreeMap<>(faults));
    activity = Collections.unmodifiableMap(new TreeMap<>(activity));
  }

  /** The totals before the first run, for this program. */
  public static Totals none(String scenario, long firstSeed, long seeds, Shard shard) {
    return new Totals(
        BuildHash.IDENTITY,
        scenario,
        firstSeed,
        seeds,
        shard,
        0,
        0,
        0,
        0,
        0,
        Verdict.Effort.NONE,
        new TreeMap<>(),
        new TreeMap<>(),
        new TreeMap<>(),
        0,
        null);
  }

  /** Whether all seeds of the shard are done, or one failed. */
  public boolean complete() {
    return failure != null || done == shard.share(seeds);
  }

  /** The share of operations that were answered in time; 1 if there were none. */
  public double availability() {
    return operations == 0 ? 1 : (double) answered / operations;
  }

  Totals plus(Result result) {
    Result.Failure failed = result.failure();
    return new Totals(
        build,
        scenario,
        firstSeed,
        seeds,
        shard,
        done + 1,
        events + result.events(),
        operations + result.operations(),
        answered + result.answered(),
        undecided + (result.undecided() == null ? 0 : 1),
        effort.plus(result.effort()),
        sum(planned, result.planned()),
        sum(faults, result.faultCounts().counts()),
        sum(activity, result.activity().counts()),
        hash + hash(result.seed(), result.traceHash()),
        failed == null ? null : new Failed(result.seed(), failed.witness().guarantee().id()));
  }

  /**
   * Adds another shard of the same campaign.
   *
   * @return the totals of the whole campaign, once all shards are added
   */
  Totals plus(Totals other) {
    Failed first = failure;
    if (first == null || (other.failure != null && other.failure.seed() < first.seed())) {
      first = other.failure;
    }
    return new Totals(
        build,
        scenario,
        firstSeed,
        seeds,
        Shard.WHOLE,
        done + other.done,
        events + other.events,
        operations + other.operations,
        answered + other.answered,
        undecided + other.undecided,
        effort.plus(other.effort),
        sum(planned, other.planned),
        sum(faults, other.faults),
        sum(activity, other.activity),
        hash + other.hash,
        first);
  }

  static Map<String, Long> sum(Map<String, Long> left, Map<String, Long> right) {
    Map<String, Long> sum = new TreeMap<>(left);
    right.forEach((kind, count) -> sum.merge(kind, count, Long::sum));
    return sum;
  }

  /** A seed's part of the hash. Parts are added, so that shards can be. */
  static long hash(long seed, long traceHash) {
    long mixed = seed * 0x9E3779B97F4A7C15L ^ traceHash;
    mixed = (mixed ^ (mixed >>> 32)) * 0xD6E8FEB86659FD93L;
    return mixed ^ (mixed >>> 32);
  }
}
