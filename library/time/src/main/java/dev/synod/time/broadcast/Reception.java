package dev.synod.time.broadcast;

import java.util.List;

/** The result of receiving a message. */
public sealed interface Reception<M> {

  /**
   * The message was delivered, and with it those that had waited for it.
   *
   * @param messages in the order in which to process them, this one first
   */
  record Delivered<M>(List<M> messages) implements Reception<M> {}

  /** The message waits for others that come before it. */
  record Held<M>() implements Reception<M> {}

  /** The message was delivered before, or waits already. */
  record Duplicate<M>() implements Reception<M> {}

  /** The message would have to wait, but the buffer is full. It was dropped: have it sent again. */
  record Refused<M>() implements Reception<M> {}
}
