package dev.synod.protocols.paxos;

import dev.synod.protocols.store.StoreSnapshot;
import java.util.List;

/**
 * The state after all slots up to one. Immutable.
 *
 * @param slot the last slot that it replaces
 * @param configurations the one of this slot, and all that were chosen since
 * @param store values and sessions
 */
record PaxosSnapshot(
    long slot, List<ConfigurationSchedule.InForce> configurations, StoreSnapshot store) {

  PaxosSnapshot {
    configurations = List.copyOf(configurations);
  }

  /** The approximate size in bytes. */
  int bytes() {
    return 64 + store.bytes();
  }

  @Override
  public String toString() {
    return "up to slot " + slot;
  }
}
