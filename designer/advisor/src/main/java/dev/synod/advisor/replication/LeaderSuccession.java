package dev.synod.advisor.replication;

/** How a failed leader is replaced, for schemes with elections. */
public enum LeaderSuccession {
  /**
   * An election quorum elects the leader, and must be up for an operation to complete. Exact if the
   * election quorum is not larger than the operation's quorum, as with majorities; otherwise a
   * lower bound, since an elected leader needs no votes.
   */
  ELECTED,
  /**
   * The first replica leads whenever it serves, and if it does not, an election decides. An upper
   * bound where the election quorum is the larger one, since a leader that comes back needs votes;
   * the same as {@link #ELECTED} where it is not.
   */
  KEPT
}
