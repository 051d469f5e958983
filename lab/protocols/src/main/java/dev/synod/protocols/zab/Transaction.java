package dev.synod.protocols.zab;

import dev.synod.protocols.store.Command;

/**
 * A transaction that a leader broadcasts.
 *
 * @param zxid its position in the order
 * @param caller the client's request
 * @param command for the store
 */
record Transaction(long zxid, RequestOrigin caller, Command command) {

  /** The approximate size in bytes. */
  static final int BYTES = 72;

  /** Whether the transaction is a client's operation. */
  boolean isOperation() {
    return command instanceof Command.Operate;
  }

  @Override
  public String toString() {
    return Zxid.text(zxid) + " " + command;
  }
}
