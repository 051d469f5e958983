package dev.synod.protocols.replication;

/**
 * How much a leader replicates at a time.
 *
 * @param size the maximum number of entries in a message, from 1. Too few: many messages; too many:
 *     a follower that catches up blocks the link.
 * @param pipeline the maximum number of such messages in flight, from 1: to each follower in Raft,
 *     in all in Paxos. One means stop and wait: a batch per round trip.
 * @param backlog the maximum number of commands that wait at the leader, from 1; it refuses further
 *     ones. Limits memory while no quorum answers.
 */
public record Batching(int size, int pipeline, int backlog) {

  /** 64 messages of 64 entries, and 10,000 commands. */
  public static final Batching USUAL = new Batching(64, 64, 10_000);

  public Batching {
    ConfigChecks.atLeast("batch", size, 1);
    ConfigChecks.between("pipeline", pipeline, 1, 1 << 16);
    ConfigChecks.atLeast("backlog", backlog, 1);
  }
}
