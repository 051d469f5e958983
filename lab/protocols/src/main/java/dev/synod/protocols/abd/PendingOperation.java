package dev.synod.protocols.abd;

import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Request;
import java.util.ArrayList;
import java.util.List;

/**
 * An operation in progress. Its first phase finds the newest version, its second one stores a
 * version.
 */
final class PendingOperation {

  final long sinceNanos;
  final long ticket;
  final Request.Operate request;

  /** The newest version found, or the one to store. */
  Version newest = Version.NONE;

  /** Whether this is the second phase. */
  boolean stores;

  private final List<NodeId> heard = new ArrayList<>();

  /** How many of the members that answered have the newest version. */
  private int holders;

  /** How often the retry timer has fired in this phase. */
  private int ticks;

  PendingOperation(long sinceNanos, long ticket, Request.Operate request) {
    this.sinceNanos = sinceNanos;
    this.ticket = ticket;
    this.request = request;
  }

  boolean heard(NodeId member) {
    return heard.contains(member);
  }

  /**
   * Counts a tick, and returns whether to repeat the requests. The intervals double, because
   * repetitions of requests that are only delayed would flood the network.
   */
  boolean tick() {
    return Integer.bitCount(++ticks) == 1;
  }

  int holders() {
    return holders;
  }

  /** A member has this version. Returns the number of members that answered; 0 for a duplicate. */
  int found(NodeId member, Version version) {
    if (heard(member)) {
      return 0;
    }
    heard.add(member);
    int order = version.timestamp().compareTo(newest.timestamp());
    holders = order > 0 ? 1 : order == 0 ? holders + 1 : holders;
    newest = newest.newest(version);
    return heard.size();
  }

  /** Starts the second phase. */
  void store(Version version) {
    newest = version;
    stores = true;
    ticks = 0;
    heard.clear();
  }

  /**
   * A member has stored the version. Returns the number of members that have; 0 for a duplicate.
   */
  int stored(NodeId member) {
    if (heard(member)) {
      return 0;
    }
    heard.add(member);
    return heard.size();
  }
}
