package dev.synod.protocols.inner;

import dev.synod.core.protocol.Message;
import dev.synod.core.protocol.Promise;

/** A message between inner nodes of the same group. */
public sealed interface InnerMessage extends Message {

  /** The group of the inner nodes. */
  int group();

  /** The inner node's message. */
  Message message();

  @Override
  default int bytes() {
    return message().bytes();
  }

  @Override
  default int writes() {
    return message().writes();
  }

  /** A message that is sent at once. */
  record Plain(int group, Message message) implements InnerMessage {}

  /** A promise, which waits for the disk. */
  record Promised(int group, Message message) implements InnerMessage, Promise {}

  /** Wraps a message of an inner node. */
  static InnerMessage of(int group, Message message) {
    return message instanceof Promise ? new Promised(group, message) : new Plain(group, message);
  }
}
