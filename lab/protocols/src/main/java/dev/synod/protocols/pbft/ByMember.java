package dev.synod.protocols.pbft;

import dev.synod.core.protocol.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** At most one message of each member, in the order of the members. Quicker than a tree of few. */
final class ByMember<M extends PbftMessage.Signed> {

  private final ArrayList<M> messages = new ArrayList<>();

  @Nullable M get(NodeId member) {
    int index = index(member);
    return has(index, member) ? messages.get(index) : null;
  }

  void put(M message) {
    NodeId member = message.replica();
    int index = index(member);
    if (has(index, member)) {
      messages.set(index, message);
    } else {
      messages.add(index, message);
    }
  }

  List<M> values() {
    return messages;
  }

  private int index(NodeId member) {
    int index = 0;
    while (index < messages.size() && messages.get(index).replica().number() < member.number()) {
      index++;
    }
    return index;
  }

  private boolean has(int index, NodeId member) {
    return index < messages.size() && messages.get(index).replica().number() == member.number();
  }
}
