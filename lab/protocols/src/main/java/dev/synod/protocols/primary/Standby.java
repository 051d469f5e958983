package dev.synod.protocols.primary;

import dev.synod.core.protocol.NodeId;

/** The primary's view of another member. */
final class Standby {

  /** Stands for an unknown reading of a clock. */
  static final long NEVER = Long.MIN_VALUE;

  final NodeId node;

  /** Whether the member's disk counts for synchronous writes. */
  final boolean counts;

  /** The member's log on disk equals the primary's up to this entry. */
  long flushed;

  /** The member's log equals the primary's up to this entry, as far as is known. */
  long matched;

  /** The last entry that was sent. */
  long sent;

  /** The last entry that the member knows to be readable. */
  long shown;

  /** The latest known reading of the member's clock. */
  long clockNanos = NEVER;

  /** A member that is assumed to have all entries that a new primary had before its epoch. */
  Standby(NodeId node, boolean counts, long last) {
    this.node = node;
    this.counts = counts;
    matched = last;
    sent = last;
  }

  /** Continues after this entry, which both logs have. */
  void resumeAfter(long index) {
    matched = index;
    sent = index;
  }

  void flushed(long index, long clock) {
    flushed = Math.max(flushed, index);
    matched = Math.max(matched, index);
    sent = Math.max(sent, index);
    clockNanos = Math.max(clockNanos, clock);
  }
}
