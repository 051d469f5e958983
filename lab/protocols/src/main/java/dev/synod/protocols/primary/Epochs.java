package dev.synod.protocols.primary;

import dev.synod.core.protocol.NodeId;

/**
 * Epochs are numbers that consist of a counter of promotions and the id of the promoted member.
 * PostgreSQL's timelines have no id: two standbys that are promoted independently both start
 * timeline 2.
 */
final class Epochs {

  /** The greatest member id that fits into an epoch. */
  static final int LAST_NODE = 255;

  private static final int NODE_BITS = 8;
  private static final int INDEX_BITS = 36;

  private Epochs() {}

  /** The epoch before the first promotion. */
  static long first(NodeId owner) {
    return owner.number();
  }

  /** The epoch of a member's promotion after another epoch. */
  static long next(long epoch, NodeId owner) {
    return (((epoch >>> NODE_BITS) + 1) << NODE_BITS) | owner.number();
  }

  /** The only member that may be primary in an epoch. */
  static NodeId owner(long epoch) {
    return new NodeId((int) (epoch & LAST_NODE));
  }

  static boolean isOf(long epoch, NodeId node) {
    return (epoch & LAST_NODE) == node.number();
  }

  /**
   * The position of an entry in the order of all writes. Positions grow along each log, and are
   * unique even if logs have forked.
   */
  static long position(long epoch, long index) {
    return (epoch << INDEX_BITS) | index;
  }

  /** The epoch of the entry at a position. */
  static long epochAt(long position) {
    return position >>> INDEX_BITS;
  }

  static String words(long epoch) {
    return (epoch >>> NODE_BITS) + " of " + owner(epoch);
  }
}
