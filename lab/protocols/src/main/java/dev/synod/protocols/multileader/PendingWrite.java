package dev.synod.protocols.multileader;

import dev.synod.core.protocol.NodeId;
import java.util.ArrayList;
import java.util.List;

/** A write in progress, and the members that have it on disk. */
final class PendingWrite {

  final ClientRequest asked;
  final Update update;
  private final List<NodeId> holders = new ArrayList<>();

  PendingWrite(ClientRequest asked, Update update) {
    this.asked = asked;
    this.update = update;
  }

  boolean isHeldBy(NodeId member) {
    return holders.contains(member);
  }

  /** A member has the write on disk. Returns the number of members that have. */
  int heldBy(NodeId member) {
    if (!isHeldBy(member)) {
      holders.add(member);
    }
    return holders.size();
  }
}
