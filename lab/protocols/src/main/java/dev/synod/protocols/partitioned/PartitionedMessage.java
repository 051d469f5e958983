package dev.synod.protocols.partitioned;

import dev.synod.core.protocol.Message;
import dev.synod.core.protocol.Request;
import dev.synod.core.protocol.Response;
import java.util.List;

/**
 * The messages between nodes, except those within groups. None is a promise: everything that a
 * group answers is on the disks of a majority.
 */
sealed interface PartitionedMessage extends Message {

  /**
   * Asks the receiver's group to execute a request.
   *
   * @param number identifies the request and its sender
   */
  record Ask(int group, long number, Request request) implements PartitionedMessage {}

  /**
   * Reads keys at one position of the group's log.
   *
   * @param latest whether the position must include everything that was committed when the message
   *     arrived; otherwise the receiver reads its own copy
   */
  record Look(int group, long number, List<String> keys, boolean latest)
      implements PartitionedMessage {
    public Look {
      keys = List.copyOf(keys);
    }
  }

  /** Answers an Ask or a Look. */
  record Reply(int group, long number, Response response) implements PartitionedMessage {}

  /** Announces the new owner of a slot. A node that misses the message learns it from the table. */
  record Taken(int slot, SlotOwner owner) implements PartitionedMessage {}
}
