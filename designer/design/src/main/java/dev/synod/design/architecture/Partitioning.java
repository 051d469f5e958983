package dev.synod.design.architecture;

import java.util.List;

/**
 * The partitioning of data over groups of machines.
 *
 * @param key the key that is hashed or ordered
 * @param partitions the number of partitions
 * @param groups the number of groups of machines, each with all copies of its partitions
 * @param largestShare the busiest group's share of the load
 * @param hotKeyLimit the maximum operations a second on one key, which partitioning does not
 *     increase
 * @param hotKeyHelp what to do if one key needs more
 * @param reason the limit of one group that makes partitioning necessary
 */
public record Partitioning(
    PartitionScheme scheme,
    String key,
    int partitions,
    int groups,
    double largestShare,
    Quantity hotKeyLimit,
    List<String> hotKeyHelp,
    String reason,
    Basis basis) {

  public Partitioning {
    hotKeyHelp = List.copyOf(hotKeyHelp);
  }

  /** How keys are mapped to partitions. */
  public enum PartitionScheme {
    HASH,
    RANGE
  }
}
