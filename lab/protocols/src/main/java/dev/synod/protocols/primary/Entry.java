package dev.synod.protocols.primary;

import dev.synod.protocols.store.Command;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the write-ahead log.
 *
 * @param index its position, from 1
 * @param epoch in which its primary wrote it
 * @param command for the store; null if the entry only marks the start of an epoch, like
 *     PostgreSQL's end-of-recovery record
 */
record Entry(long index, long epoch, @Nullable Command command) {

  /** The approximate size in bytes. */
  static final int BYTES = 64;

  /** Whether the entry is a client's operation. */
  boolean isOperation() {
    return command instanceof Command.Operate;
  }
}
