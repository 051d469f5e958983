package dev.synod.patterns.schedule;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.SortedSet;

/**
 * The last sign of life from the processes that have one set of declarations. They share the entry,
 * so idle writes depend on neither the number of schedules nor the number of processes.
 *
 * @param fingerprints those of the declared definitions, and of the queues whose run-time schedules
 *     the processes run
 */
record Heartbeat(Instant at, SortedSet<Long> fingerprints) {
  static final String PREFIX = "synod/heartbeat/";
  static final Duration INTERVAL = Duration.ofSeconds(10);

  /** The time without a heartbeat after which its declarations no longer count. */
  static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** The time without a heartbeat after which its schedules are forgotten. */
  static final Duration RETENTION = Duration.ofDays(30);

  static long fingerprint(String text) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      return ByteBuffer.wrap(digest.digest(text.getBytes(StandardCharsets.UTF_8))).getLong();
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("every JDK has SHA-256", impossible);
    }
  }

  String name() {
    return PREFIX + HexFormat.of().toHexDigits(fingerprint(fingerprints.toString()));
  }

  /** A time far in the future is not recent either: the database's clock has been set back. */
  boolean isWithin(Duration age, Instant now) {
    return Duration.between(at, now).abs().compareTo(age) < 0;
  }
}
