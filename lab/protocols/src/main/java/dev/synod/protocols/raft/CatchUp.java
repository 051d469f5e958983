package dev.synod.protocols.raft;

/**
 * The rounds in which a new server catches up before it becomes a voter. In each round it receives
 * the entries that the log had at the start of the round. If a round took less than an election
 * timeout, the rest is small enough not to delay commits (section 4.2.1).
 */
final class CatchUp {

  private static final long NOT_STARTED = -1;

  private long target = NOT_STARTED;
  private long beganNanos;

  /** Whether the server has caught up. Starts another round if the last one was slow. */
  boolean isDone(long match, long lastIndex, long nowNanos, long timeoutNanos) {
    boolean slow = match >= target && nowNanos - beganNanos >= timeoutNanos;
    if (target == NOT_STARTED || slow) {
      target = lastIndex;
      beganNanos = nowNanos;
    }
    return match >= target && nowNanos - beganNanos < timeoutNanos;
  }
}
