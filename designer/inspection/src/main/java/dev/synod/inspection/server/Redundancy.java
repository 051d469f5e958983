package dev.synod.inspection.server;

import org.jspecify.annotations.Nullable;

/**
 * The servers that hold the data at this moment. Where they are located is not visible.
 *
 * @param nodes those that are up and can take over, including the primary; null if unknown
 * @param acknowledgments how many of them have each acknowledged write; null if unknown
 * @param quorum how many of them the engine needs to fail over by itself; null if that takes an
 *     operator or another program, such as Patroni or Sentinel
 */
public record Redundancy(
    @Nullable Integer nodes, @Nullable Integer acknowledgments, @Nullable Integer quorum) {

  public static final Redundancy UNKNOWN = new Redundancy(null, null, null);
  public static final Redundancy SINGLE = new Redundancy(1, 1, null);

  /** A primary with replicas. A provider may have more of them than the server shows. */
  public static Redundancy of(Replicas replicas) {
    Integer count = replicas.count();
    Integer synchronous = replicas.synchronous();
    return count == null || replicas.managed()
        ? UNKNOWN
        : new Redundancy(count + 1, synchronous == null ? null : synchronous + 1, null);
  }
}
