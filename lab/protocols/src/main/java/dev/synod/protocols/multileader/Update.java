package dev.synod.protocols.multileader;

import dev.synod.core.protocol.NodeId;
import dev.synod.time.vector.Dot;
import dev.synod.time.vector.VectorClock;

/**
 * A change of one key.
 *
 * @param dot the update's name: its {@link #origin} and a counter
 * @param clock the update itself, and all on which it depends
 */
record Update(Dot dot, VectorClock clock, String key, Change change) {

  /**
   * The origin of a member's updates, which is new after each start: the member may have forgotten
   * updates in a crash that others have, and must not use their names again.
   *
   * @param start the number of the member's start
   */
  static long origin(NodeId member, long start) {
    return ((long) member.number() << Integer.SIZE) | start;
  }

  /** The member that created the update. */
  NodeId issuer() {
    return new NodeId((int) (dot.node() >>> Integer.SIZE));
  }
}
