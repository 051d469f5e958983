package dev.synod.protocols.raft;

import dev.synod.protocols.store.StoreSnapshot;

/**
 * The state after all entries up to an index. Immutable.
 *
 * @param index of the last entry that it replaces
 * @param term of that entry
 * @param configuration in force at that entry
 * @param store values and sessions
 */
public record RaftSnapshot(
    long index, long term, ClusterConfiguration configuration, StoreSnapshot store) {

  /** The approximate size in bytes. */
  int bytes() {
    return 64 + store.bytes();
  }

  @Override
  public String toString() {
    return index + "/" + term + " " + configuration;
  }
}
