package dev.synod.protocols.paxos;

import dev.synod.core.protocol.NodeId;

/**
 * A ballot number. Only its proposer uses it, and only once, so that no two leaders propose under
 * the same ballot.
 *
 * @param round counts upwards
 * @param proposer the owner; decides between equal rounds
 */
public record Ballot(long round, NodeId proposer) implements Comparable<Ballot> {

  /** Below all ballots in use. */
  static final Ballot NONE = new Ballot(0, new NodeId(0));

  /** Above all ballots in use. */
  static final Ballot ABOVE_ALL = new Ballot(Long.MAX_VALUE, new NodeId(0));

  @Override
  public int compareTo(Ballot other) {
    int byRound = Long.compare(round, other.round);
    return byRound == 0 ? Integer.compare(proposer.number(), other.proposer.number()) : byRound;
  }

  boolean isAbove(Ballot other) {
    return compareTo(other) > 0;
  }

  boolean is(Ballot other) {
    return compareTo(other) == 0;
  }

  @Override
  public String toString() {
    return round + "." + proposer;
  }
}
