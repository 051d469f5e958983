package dev.synod.protocols.primary;

import dev.synod.protocols.store.StoreSnapshot;

/**
 * The state after all entries up to an index. It includes sessions, so that a write that is
 * repeated after a failover takes effect once.
 *
 * @param index of the last entry that it replaces
 * @param epoch of that entry
 */
record BaseBackup(long index, long epoch, StoreSnapshot store) {

  /** The backup of an empty member. */
  static final BaseBackup NONE = new BaseBackup(0, 0, StoreSnapshot.EMPTY);

  int bytes() {
    return 64 + store.bytes();
  }

  @Override
  public String toString() {
    return "up to " + index;
  }
}
