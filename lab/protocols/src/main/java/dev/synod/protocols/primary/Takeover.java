package dev.synod.protocols.primary;

import dev.synod.core.protocol.NodeId;
import java.util.ArrayList;
import java.util.List;

/**
 * The candidate's part of a member: makes the others reject earlier primaries, and finds the
 * longest log. Only its owner may be promoted: it has all acknowledged writes if they are on enough
 * disks, and most of them otherwise.
 */
final class Takeover {

  private final State state;

  /** The members that reject earlier primaries. */
  private final List<NodeId> fenced = new ArrayList<>();

  private NodeId best;
  private long bestEpoch;
  private long bestIndex;
  private long begunNanos;

  Takeover(State state) {
    this.state = state;
    best = state.self;
  }

  /**
   * Starts with the candidate's own log. This member answers like the others, once the epoch is on
   * its disk.
   */
  void begin() {
    begunNanos = state.nowNanos;
    fenced.clear();
    best = state.self;
    bestEpoch = state.log.lastEpoch();
    bestIndex = state.log.lastIndex();
    ask();
  }

  /** Asks all members that have not answered. */
  void ask() {
    for (NodeId member : state.config.eligible()) {
      if (!fenced.contains(member)) {
        state.outbox.send(member, new PrimaryMessage.Fence(state.epoch));
      }
    }
  }

  void fenced(NodeId member, PrimaryMessage.Fenced answer) {
    if (fenced.contains(member)) {
      return;
    }
    fenced.add(member);
    boolean longer =
        answer.lastEpoch() > bestEpoch
            || (answer.lastEpoch() == bestEpoch && answer.lastIndex() > bestIndex);
    if (longer) {
      best = member;
      bestEpoch = answer.lastEpoch();
      bestIndex = answer.lastIndex();
    }
  }

  /**
   * Whether enough members have answered for a promotion. If acknowledged writes may be on one disk
   * only, no number is enough, and the candidate waits a while for all.
   */
  boolean isDecided() {
    if (!fenced.contains(state.self)) {
      return false;
    }
    if (state.config.keepsAcknowledged()) {
      return fenced.size() >= state.config.fence();
    }
    return fenced.size() == state.config.eligible().size()
        || spentNanos() >= state.config.deployment().electionTimeoutNanos() / 2;
  }

  /** The member with the longest log. */
  NodeId best() {
    return best;
  }

  /** Whether another member should try, since too few answer this one. */
  boolean isHopeless() {
    return spentNanos() >= state.config.leaseNanos();
  }

  private long spentNanos() {
    return state.nowNanos - begunNanos;
  }
}
