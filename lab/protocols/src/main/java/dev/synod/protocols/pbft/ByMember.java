package dev.synod.protocols.pbft;

import dev.synod.core.protocol.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** At most one message of each member, in the order of the members. */
final class ByMember<M> {

  /** By the member's number. */
  private final List<@Nullable M> messages = new ArrayList<>();

  @Nullable M get(NodeId member) {
    return member.number() < messages.size() ? messages.get(member.number()) : null;
  }

  void put(NodeId member, M message) {
    while (messages.size() <= member.number()) {
      messages.add(null);
    }
    messages.set(member.number(), message);
  }

  /** The messages, with null for members that have none. */
  List<@Nullable M> values() {
    return messages;
  }
}
