package dev.synod.protocols.raft;

import dev.synod.core.protocol.NodeId;

/** The leader's view of another member, as in etcd's tracker. */
final class Progress {

  /** How the leader sends entries to the member. */
  enum Phase {
    /** Searches for the point from which the logs differ: sends one message, then waits. */
    PROBE,
    /** Sends messages ahead of acknowledgements, up to the size of the pipeline. */
    REPLICATE,
    /** Waits for the member to install a snapshot. */
    SNAPSHOT
  }

  private static final long NEVER = Long.MIN_VALUE / 2;

  /** How often the timeout of a snapshot doubles. */
  private static final int DOUBLINGS = 3;

  final NodeId node;

  /** The last indexes of the messages in flight, as a ring buffer. */
  private final long[] inflight;

  private int inflightFirst;
  private int inflightSize;

  private Phase phase = Phase.PROBE;

  /** The member's log durably equals the leader's up to this index. Less than {@code next}. */
  private long match;

  private long next;
  private boolean probeSent;
  private long snapshotIndex;
  private long snapshotNanos;

  /** The number of snapshots sent since the member last installed one. */
  private int snapshots;

  private long ackedRound;
  private long ackedSentNanos = NEVER;
  private boolean active;

  /**
   * How many messages may be in flight now. If messages overtake each other, a full pipeline causes
   * many rejections, which must not multiply. So a rejection halves the window, and each
   * acknowledgement widens it by one, as in TCP (Jacobson, SIGCOMM 1988).
   */
  private int window;

  private final CatchUp catchUp = new CatchUp();

  Progress(NodeId node, long next, int pipelineMessages) {
    this.node = node;
    this.next = next;
    this.inflight = new long[pipelineMessages];
    this.window = pipelineMessages;
  }

  Phase phase() {
    return phase;
  }

  long match() {
    return match;
  }

  long next() {
    return next;
  }

  /** The number of appends that are not acknowledged yet, for invariants. */
  int inFlight() {
    return inflightSize;
  }

  CatchUp catchUp() {
    return catchUp;
  }

  /** Whether entries may be sent now. */
  boolean isReady() {
    return switch (phase) {
      case PROBE -> !probeSent;
      case REPLICATE -> inflightSize < window;
      case SNAPSHOT -> false;
    };
  }

  /** Entries up to this index were sent. */
  void sent(long lastIndex) {
    switch (phase) {
      case PROBE -> probeSent = true;
      case REPLICATE -> {
        if (lastIndex >= next) {
          next = lastIndex + 1;
          inflight[(inflightFirst + inflightSize++) % inflight.length] = lastIndex;
        }
      }
      case SNAPSHOT -> throw new IllegalStateException(node + " is waiting for a snapshot");
    }
  }

  void snapshotSent(long index, long nowNanos) {
    phase = Phase.SNAPSHOT;
    snapshotIndex = index;
    snapshotNanos = nowNanos;
    snapshots++;
    inflightSize = 0;
  }

  /**
   * Whether the snapshot's timeout has expired. It doubles with each attempt, so that a snapshot
   * with a long transfer is not outdated on arrival.
   */
  boolean isSnapshotOverdue(long nowNanos, long patienceNanos) {
    return phase == Phase.SNAPSHOT
        && nowNanos - snapshotNanos >= patienceNanos << Math.min(snapshots - 1, DOUBLINGS);
  }

  /**
   * The member acknowledged the log up to an index.
   *
   * @return whether that is new; a duplicate must not cause any message
   */
  boolean acknowledged(long index) {
    boolean rises = index > match;
    boolean probeAnswered = phase == Phase.PROBE && index == match && index == next - 1;
    if (!rises && !probeAnswered) {
      return false;
    }
    match = index;
    next = Math.max(next, index + 1);
    window = Math.min(inflight.length, window + 1);
    while (inflightSize > 0 && inflight[inflightFirst] <= index) {
      freeFirst();
    }
    if (phase == Phase.PROBE || (phase == Phase.SNAPSHOT && index >= snapshotIndex)) {
      phase = Phase.REPLICATE;
      next = match + 1;
      inflightSize = 0;
      snapshots = 0;
    }
    return true;
  }

  private void freeFirst() {
    inflightFirst = (inflightFirst + 1) % inflight.length;
    inflightSize--;
  }

  /**
   * The member's log lacks the entry at {@code previousIndex}, and matches no entry after {@code
   * possibleMatch}.
   *
   * @return whether that is new
   */
  boolean rejected(long previousIndex, long possibleMatch) {
    if (previousIndex <= match) {
      return false;
    }
    return switch (phase) {
      case PROBE -> {
        if (previousIndex != next - 1) {
          yield false;
        }
        next = Math.max(Math.min(previousIndex, possibleMatch + 1), match + 1);
        probeSent = false;
        yield true;
      }
      case REPLICATE -> {
        window = Math.max(1, window / 2);
        probe();
        yield true;
      }
      case SNAPSHOT -> false;
    };
  }

  /** Searches again for the point from which the logs differ. */
  void probe() {
    phase = Phase.PROBE;
    next = match + 1;
    probeSent = false;
    inflightSize = 0;
  }

  /**
   * The member answered a heartbeat.
   *
   * @return whether it is its first answer to this round or a later one
   */
  boolean heard(long round, long sentNanos) {
    active = true;
    if (round <= ackedRound) {
      return false;
    }
    ackedRound = round;
    ackedSentNanos = sentNanos;
    return true;
  }

  /** Allows another probe, since the last one may be lost. */
  void allowProbe() {
    probeSent = false;
  }

  /** The latest round of heartbeats that the member answered. */
  long ackedRound() {
    return ackedRound;
  }

  /** The leader's clock when that round was sent. */
  long ackedSentNanos() {
    return ackedSentNanos;
  }

  void markActive() {
    active = true;
  }

  boolean isActive() {
    return active;
  }

  /** Starts the next period of the quorum check. */
  void resetActive() {
    active = false;
  }
}
