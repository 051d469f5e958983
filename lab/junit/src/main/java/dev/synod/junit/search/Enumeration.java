package dev.synod.junit.search;

import java.util.ArrayList;
import java.util.List;

/**
 * Tries every order of the steps, without faults, in a depth-first search. Each run repeats the
 * choices of the previous one up to the last that has an untried option.
 */
public final class Enumeration implements Decider {

  private record Branch(long key, int options, int taken) {}

  private final List<Branch> path = new ArrayList<>();
  private int depth;
  private boolean diverged;

  /** Prepares the next run, and returns false if all orders have been tried. */
  public boolean advance() {
    diverged |= depth < path.size();
    depth = 0;
    while (!path.isEmpty()) {
      Branch last = path.removeLast();
      if (last.taken + 1 < last.options) {
        path.add(new Branch(last.key, last.options, last.taken + 1));
        return true;
      }
    }
    return false;
  }

  /** Returns whether equal choices led to different options, so that orders may be missing. */
  public boolean hasDiverged() {
    return diverged;
  }

  @Override
  public int select(Decision.Kind kind, long key, long[] options) {
    if (kind != Decision.Kind.ORDER) {
      return 0;
    }
    if (depth == path.size()) {
      path.add(new Branch(key, options.length, 0));
    }
    Branch branch = path.get(depth++);
    diverged |= branch.key != key || branch.options != options.length;
    return Math.min(branch.taken, options.length - 1);
  }

  @Override
  public int number(Decision.Kind kind, long key, int bound) {
    return 0;
  }

  @Override
  public boolean occurs(long key, double probability) {
    return probability >= 1;
  }
}
