package dev.synod.protocols.zab;

import dev.synod.protocols.store.StoreSnapshot;

/**
 * The state after all transactions up to a zxid. Immutable.
 *
 * @param zxid the last transaction in it
 * @param store values and sessions
 */
record ZabSnapshot(long zxid, StoreSnapshot store) {

  /** The initial state of a peer. */
  static final ZabSnapshot EMPTY = new ZabSnapshot(Zxid.NONE, StoreSnapshot.EMPTY);

  /** The approximate size in bytes. */
  int bytes() {
    return 16 + store.bytes();
  }

  @Override
  public String toString() {
    return "snapshot " + Zxid.text(zxid);
  }
}
