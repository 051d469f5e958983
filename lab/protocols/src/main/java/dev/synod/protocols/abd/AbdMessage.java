package dev.synod.protocols.abd;

import dev.synod.core.protocol.Message;
import dev.synod.core.protocol.Promise;

/** The messages between nodes. Answers carry the number of the phase to which they belong. */
sealed interface AbdMessage extends Message {

  /** Asks for the version of a key. */
  record Query(long phase, String key) implements AbdMessage {}

  /**
   * Answers a Query. A promise: a reader may rely on the sender to keep the version, and not store
   * it again.
   */
  record QueryReply(long phase, Version version) implements AbdMessage, Promise {}

  /** A version to store, unless the receiver has a newer one. */
  record Store(long phase, String key, Version version) implements AbdMessage {
    @Override
    public int writes() {
      return 1;
    }
  }

  /**
   * The sender has stored the version, or has a newer one. A promise: the write is complete when a
   * write quorum has answered.
   */
  record StoreReply(long phase) implements AbdMessage, Promise {}
}
