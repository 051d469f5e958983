package dev.synod.partitioning.quality;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Counts the combinations of failed members that contain a complete replica set. It chooses members
 * in ascending order; as soon as a set is complete, it counts all continuations at once.
 */
final class Enumeration {

  private final int members;
  private final int failures;

  /** The sets by their greatest member: choosing that member can complete them. */
  private final List<List<int[]>> byGreatest = new ArrayList<>();

  private final BitSet failed;

  Enumeration(ReplicaSets sets, int failures) {
    members = sets.members();
    this.failures = failures;
    failed = new BitSet(members);
    for (int member = 0; member < members; member++) {
      byGreatest.add(new ArrayList<>());
    }
    for (int[] set : sets.sets()) {
      byGreatest.get(set[set.length - 1]).add(set);
    }
  }

  /** The fraction of all combinations that contain a complete set. */
  double share() {
    return count(0, failures) / Combinations.choose(members, failures);
  }

  private double count(int from, int left) {
    if (left == 0) {
      return 0;
    }
    double count = 0;
    for (int member = from; member <= members - left; member++) {
      failed.set(member);
      boolean whole =
          byGreatest.get(member).stream().anyMatch(set -> LossProbability.contains(failed, set));
      count +=
          whole ? Combinations.choose(members - member - 1, left - 1) : count(member + 1, left - 1);
      failed.clear(member);
    }
    return count;
  }
}
