package dev.synod.partitioning.rebalancing;

import dev.synod.partitioning.assignment.Assignment;
import java.util.List;

/**
 * A rebalancing plan: copies and releases of partitions, stage by stage.
 *
 * @param stages one after the other; none if nothing is to be done
 */
public record RebalancingPlan(List<Stage> stages) {

  /**
   * A copy of a partition.
   *
   * @param from the name of the sender
   * @param to the name of the receiver
   * @param bytes the size
   */
  public record Copy(int partition, String from, String to, long bytes) {}

  /** A member removes its copy of a partition. */
  public record Release(int partition, String member) {}

  /**
   * Copies that can run in parallel, and the releases that follow after all of them.
   *
   * @param copies in any order
   * @param releases in any order
   */
  public record Stage(List<Copy> copies, List<Release> releases) {
    public Stage {
      copies = List.copyOf(copies);
      releases = List.copyOf(releases);
    }

    /** How many bytes are copied. */
    public long bytes() {
      return copies.stream().mapToLong(Copy::bytes).sum();
    }
  }

  public RebalancingPlan {
    stages = List.copyOf(stages);
  }

  /**
   * The plan from one assignment to the next, without changes of the primary, which move no data.
   *
   * @param before the current assignment; after failures, that of {@link Assignment#afterLossOf}
   * @param after the new assignment; members are identified by their names
   * @param bytes the size of each partition, not negative
   * @throws IllegalArgumentException if the assignments or the sizes do not have the same number of
   *     partitions, or a partition is larger than the limit; the message names it
   */
  public static RebalancingPlan between(
      Assignment before, Assignment after, long[] bytes, Limits limits) {
    return new Planner(before, after, bytes, limits).plan();
  }

  /** How many bytes are copied in all. */
  public long bytes() {
    return stages.stream().mapToLong(Stage::bytes).sum();
  }

  /** How many copies there are in all. */
  public int copies() {
    return stages.stream().mapToInt(stage -> stage.copies().size()).sum();
  }
}
