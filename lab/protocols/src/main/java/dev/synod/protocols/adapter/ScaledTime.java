package dev.synod.protocols.adapter;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;

/** Converts between the clock of a node and the clock that its library sees. */
final class ScaledTime {

  private static final Instant ORIGIN = Instant.parse("2030-01-01T00:00:00Z");

  /** Longer than any run, and short enough that sums do not overflow. */
  private static final double LONGEST_NANOS = 1e18;

  private final double speed;
  private long nodeNanos;

  /** Creates a time in which the library sees {@code speed} seconds in each second of the node. */
  ScaledTime(double speed, long nodeNanos) {
    this.speed = speed;
    this.nodeNanos = nodeNanos;
  }

  void advanceTo(long nowNanos) {
    nodeNanos = nowNanos;
  }

  long nodeNanos() {
    return nodeNanos;
  }

  long libraryNanos() {
    return toLibrary(nodeNanos);
  }

  long toLibrary(long nanosOfNode) {
    return (long) (nanosOfNode * speed);
  }

  /** Rounds up, so that a task never sees less time pass than it asked for. */
  long toNode(long libraryNanos) {
    return libraryNanos <= 0 ? 0 : (long) Math.min(LONGEST_NANOS, (libraryNanos + 1.0) / speed + 1);
  }

  Clock clock(ZoneId zone) {
    return new Clock() {
      @Override
      public Instant instant() {
        return ORIGIN.plusNanos(libraryNanos());
      }

      @Override
      public ZoneId getZone() {
        return zone;
      }

      @Override
      public Clock withZone(ZoneId other) {
        return clock(other);
      }
    };
  }
}
