package dev.synod.junit.run;

import dev.synod.simulator.random.Prng;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** A summary of the steps of a run. */
public final class StepLog {

  private final Map<Long, Integer> concurrent = new HashMap<>();
  private final Set<Node> active = new HashSet<>();
  private long hash;
  private int count;
  private boolean timed;

  void add(Runner runner, String label, boolean hasRivals) {
    count++;
    active.add(runner.node);
    hash = Prng.mix(hash + runner.id + label.hashCode());
    if (runner.role != Runner.Role.TEST) {
      concurrent.merge(runner.id, 1, Integer::sum);
      timed |= runner.timedOut && hasRivals;
    }
  }

  /** Records that an operation of this thread takes effect now, some time after its step. */
  public void effect(Runner runner) {
    hash = Prng.mix(hash - runner.id);
    timed = true;
  }

  /** Returns whether no thread took a step. */
  public boolean isEmpty() {
    return count == 0;
  }

  /** Returns whether a thread of this node took a step. */
  public boolean hasStepIn(Node node) {
    return active.contains(node);
  }

  /** Returns whether delays decided the order, so that varying the steps does not cover it. */
  public boolean isTimed() {
    return timed;
  }

  /** Returns the number of ways to merge the threads' steps if no thread ever blocks another. */
  public double orders() {
    double orders = 1;
    int merged = 0;
    for (int steps : concurrent.values()) {
      for (int step = 1; step <= steps; step++) {
        orders = orders * ++merged / step;
      }
    }
    return orders;
  }

  long hash() {
    return hash;
  }
}
