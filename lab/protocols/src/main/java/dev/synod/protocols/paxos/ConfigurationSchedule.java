package dev.synod.protocols.paxos;

import dev.synod.core.protocol.NodeId;
import java.util.ArrayList;
import java.util.List;

/**
 * The configurations of the slots. A configuration that is chosen in a slot is in force a window of
 * slots later, so a node that knows all chosen values up to a slot knows the configurations of a
 * window of slots after it.
 */
final class ConfigurationSchedule {

  /**
   * A configuration in force.
   *
   * @param from its first slot
   */
  record InForce(long from, SlotConfiguration configuration) {}

  private final List<InForce> all;
  private InForce last;

  ConfigurationSchedule(List<InForce> all) {
    this.all = new ArrayList<>(all);
    last = this.all.getLast();
  }

  /** The configuration of a slot. */
  InForce at(long slot) {
    if (last.from <= slot) {
      return last;
    }
    int i = all.size() - 1;
    while (i > 0 && all.get(i).from > slot) {
      i--;
    }
    return all.get(i);
  }

  /** The configuration that was chosen last. It may not be in force yet. */
  InForce last() {
    return last;
  }

  void add(long from, SlotConfiguration configuration) {
    last = new InForce(from, configuration);
    all.add(last);
  }

  /** The last slot, up to {@code slot}, with this configuration. */
  long lastLike(InForce inForce, long slot) {
    if (inForce.from != last.from) {
      int next = all.indexOf(inForce) + 1;
      return Math.min(slot, all.get(next).from - 1);
    }
    return slot;
  }

  /** Whether a slot is the first of a configuration. */
  boolean changesAt(long slot) {
    return last.from >= slot && at(slot).from == slot;
  }

  /** The configuration of a slot and all later ones. */
  List<InForce> since(long slot) {
    return List.copyOf(all.subList(all.indexOf(at(slot)), all.size()));
  }

  /** Forgets what is only needed for slots before this one. */
  void compactTo(long slot) {
    while (all.size() > 1 && all.get(1).from <= slot) {
      all.removeFirst();
    }
  }

  /** Whether the node votes on this slot or on a later one. */
  boolean isVoterSince(long slot, NodeId node) {
    for (InForce inForce : since(slot)) {
      if (inForce.configuration.isVoter(node)) {
        return true;
      }
    }
    return false;
  }
}
