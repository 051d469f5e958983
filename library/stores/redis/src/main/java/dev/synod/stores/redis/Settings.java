package dev.synod.stores.redis;

import java.nio.charset.StandardCharsets;
import java.time.Duration;

/**
 * The settings of a Redis store.
 *
 * @param namespace the prefix of the store's keys, which determines their slot in a cluster: 1 to
 *     100 letters, digits, or characters {@code - _ . : /}
 * @param patience the timeout of a call, from a millisecond to an hour
 * @param replicas the number of replicas that must have an applied operation before its answer, 0
 *     to 10; 0 with a cluster. If they do not within half of the patience, the outcome is unknown.
 *     This makes a loss by a failover less likely, but not impossible, since another replica may be
 *     promoted. A waiting call blocks later calls of this store.
 */
public record Settings(String namespace, Duration patience, int replicas) {

  private static final Duration USUAL_PATIENCE = Duration.ofSeconds(5);
  private static final Duration GREATEST_PATIENCE = Duration.ofHours(1);
  private static final int MOST_REPLICAS = 10;

  public Settings {
    if (!namespace.matches("[A-Za-z0-9_.:/-]{1,100}")) {
      throw new IllegalArgumentException(
          "namespace '%s', expected 1 to 100 letters, digits, or characters of - _ . : /"
              .formatted(namespace));
    }
    if (patience.compareTo(Duration.ofMillis(1)) < 0 || patience.compareTo(GREATEST_PATIENCE) > 0) {
      throw new IllegalArgumentException(
          "patience %s, expected PT0.001S to %s".formatted(patience, GREATEST_PATIENCE));
    }
    if (replicas < 0 || replicas > MOST_REPLICAS) {
      throw new IllegalArgumentException(
          "%d replicas to wait for, expected 0 to %d".formatted(replicas, MOST_REPLICAS));
    }
  }

  /** Returns the default settings: a patience of 5 s, without waiting for replicas. */
  public static Settings in(String namespace) {
    return new Settings(namespace, USUAL_PATIENCE, 0);
  }

  /** Returns these settings with another patience. */
  public Settings withPatience(Duration other) {
    return new Settings(namespace, other, replicas);
  }

  /** Returns these settings with another number of replicas to wait for. */
  public Settings withReplicas(int other) {
    return new Settings(namespace, patience, other);
  }

  /**
   * Returns one of the store's Redis keys. The hash tag in braces puts all of them into one slot of
   * a cluster.
   */
  byte[] key(String name) {
    return ("{" + namespace + "}:" + name).getBytes(StandardCharsets.UTF_8);
  }
}
