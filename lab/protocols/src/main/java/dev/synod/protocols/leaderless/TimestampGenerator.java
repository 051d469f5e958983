package dev.synod.protocols.leaderless;

import dev.synod.core.protocol.SessionToken;
import dev.synod.time.hybrid.HybridLogicalClock;
import dev.synod.time.hybrid.HybridTimestamp;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Generates the timestamps of a member's writes. They increase even if the clock does not. */
final class TimestampGenerator {

  private static final long MILLI = 1_000_000;

  private final int node;
  private final long incarnation;

  /** Null if timestamps are readings of the member's own clock. */
  private final @Nullable HybridLogicalClock hybrid;

  private long nowNanos;
  private long last = Long.MIN_VALUE;

  /**
   * Timestamps for one start of a member.
   *
   * @param hybrid whether they are greater than all that the member or the session has seen
   */
  TimestampGenerator(int node, long incarnation, boolean hybrid) {
    this.node = node;
    this.incarnation = incarnation;
    this.hybrid =
        hybrid
            ? new HybridLogicalClock(
                () -> nowNanos / MILLI, Duration.ofMillis(HybridTimestamp.MAXIMUM_MILLIS))
            : null;
  }

  /** A step begins. */
  void at(long instant) {
    nowNanos = instant;
  }

  /** The timestamp for the next write of a session with this token. */
  Timestamp next(SessionToken seen) {
    last = hybrid == null ? Math.max(last + 1, nowNanos) : after(hybrid, position(seen));
    return new Timestamp(last, node, incarnation);
  }

  /** Another member's version was received. */
  void heard(Version version) {
    if (hybrid != null) {
      after(hybrid, clock(version));
    }
  }

  /** The session token after an answer with this version. */
  SessionToken seen(Version version) {
    return hybrid == null ? SessionToken.NOTHING : new SessionToken.Position(clock(version));
  }

  private static long clock(Version version) {
    return version instanceof Version.Stamped stamped
        ? Math.max(0, stamped.timestamp().clock())
        : 0;
  }

  /** Whether a write is older than a span, by this member's clock. */
  boolean isOlder(Timestamp write, long nanos) {
    long made =
        hybrid == null ? write.clock() : new HybridTimestamp(write.clock()).millis() * MILLI;
    return nowNanos - made > nanos;
  }

  private static long position(SessionToken seen) {
    return seen instanceof SessionToken.Position(long position) ? position : 0;
  }

  private static long after(HybridLogicalClock clock, long seen) {
    return clock.receive(new HybridTimestamp(seen)).packed();
  }
}
