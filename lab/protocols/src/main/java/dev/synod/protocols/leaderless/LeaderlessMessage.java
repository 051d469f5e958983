package dev.synod.protocols.leaderless;

import dev.synod.core.protocol.Message;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Promise;
import java.util.SortedMap;

/** The messages between members. Answers carry the number of their operation. */
sealed interface LeaderlessMessage extends Message {

  // ---- operations

  /** Asks for the version of a key. */
  record Query(long number, String key) implements LeaderlessMessage {}

  /** Answers a Query with the version on the sender's disk. */
  record Found(long number, Version version) implements LeaderlessMessage {}

  /** A version to store. */
  record Store(long number, String key, Version version) implements LeaderlessMessage {
    @Override
    public int writes() {
      return 1;
    }
  }

  /**
   * A version to store, which the sender has created. A promise: after a crash no other write may
   * get the same event.
   */
  record Issue(long number, String key, Version version) implements LeaderlessMessage, Promise {
    @Override
    public int writes() {
      return 1;
    }
  }

  /** The sender has stored the version. A promise: the coordinator counts it. */
  record Stored(long number, Version version) implements LeaderlessMessage, Promise {}

  // ---- hinted handoff

  /**
   * A version to keep for a replica that does not answer. A promise, for the same reason as {@link
   * Issue}.
   */
  record Keep(long number, NodeId target, String key, Version version)
      implements LeaderlessMessage, Promise {
    @Override
    public int writes() {
      return 1;
    }
  }

  /**
   * The sender keeps the version for the replica. A promise: the coordinator counts it in the
   * replica's place.
   */
  record Kept(long number, NodeId target, Version version) implements LeaderlessMessage, Promise {}

  /** A hint: a version that was written while the receiver was unavailable. */
  record HandOff(String key, Version version) implements LeaderlessMessage {
    @Override
    public int writes() {
      return 1;
    }
  }

  /** The sender has stored the hint. A promise: the receiver deletes it now. */
  record HandedOff(String key, Version version) implements LeaderlessMessage, Promise {}

  // ---- anti-entropy

  /**
   * The digests of the sender's partitions, or of the ranges of one partition.
   *
   * @param partition {@link #ALL} for the digests of all partitions
   */
  // Nobody changes or compares the digests, and a list would box each.
  @SuppressWarnings("ArrayRecordComponent")
  record Compare(int partition, long[] digests) implements LeaderlessMessage {

    static final int ALL = -1;

    @Override
    public int bytes() {
      return Long.BYTES * digests.length;
    }

    /** An array would print its identity, which differs between runs of one seed. */
    @Override
    public String toString() {
      return "Compare[partition=" + partition + ", " + digests.length + " digests]";
    }
  }

  /** The sender's keys in a range, with the digests of their versions. */
  record Inventory(int range, SortedMap<String, Long> digests) implements LeaderlessMessage {
    @Override
    public int bytes() {
      return 64 * digests.size();
    }
  }

  /**
   * The sender's versions of some keys.
   *
   * @param asks whether the receiver is to answer with what the sender lacks
   */
  record Rows(SortedMap<String, Version> versions, boolean asks) implements LeaderlessMessage {
    @Override
    public int bytes() {
      return 64 * versions.size();
    }

    @Override
    public int writes() {
      return versions.size();
    }
  }
}
