package dev.synod.protocols.multileader;

import dev.synod.core.protocol.NodeId;
import dev.synod.time.vector.VectorClock;
import java.util.ArrayList;
import java.util.List;

/** A read in progress, with the joined answers of the members. */
final class PendingRead {

  final ClientRequest asked;
  private final List<NodeId> heard = new ArrayList<>();
  private State state;
  private VectorClock known = VectorClock.empty();

  /**
   * A read without answers.
   *
   * @param nothing the state of a key that was never written
   */
  PendingRead(ClientRequest asked, State nothing) {
    this.asked = asked;
    state = nothing;
  }

  /** Adds a member's answer. */
  void add(NodeId member, State found, VectorClock updates) {
    if (!heard.contains(member)) {
      heard.add(member);
    }
    state = state.join(found);
    known = known.merge(updates);
  }

  /** The number of members that answered. */
  int heard() {
    return heard.size();
  }

  /** Whether the answers include everything that the session has seen. */
  boolean isCovered() {
    return known.dominates(asked.needed());
  }

  State state() {
    return state;
  }

  VectorClock known() {
    return known;
  }
}
