package dev.synod.partitioning.placement;

import dev.synod.partitioning.cluster.Cluster;
import dev.synod.partitioning.cluster.Member;
import dev.synod.partitioning.hash.XxHash64;
import java.util.List;

/**
 * Chooses the members of a cluster that hold a key. Pure: the same cluster and the same key give
 * the same members, on every machine.
 *
 * <p>A key becomes a point first, its 64-bit hash. A scheme implements {@link #indexAt} and {@link
 * #indicesAt}, which take points; never give them numbers that are not hashes, such as user ids,
 * since near points have the same members.
 */
public interface Placement {

  /** The members among which it chooses. */
  Cluster cluster();

  /** The member that holds a key first, such as the server of a cache. */
  default Member memberOf(String key) {
    return memberAt(XxHash64.hash(key, 0));
  }

  /** The member that holds a numeric key first. It differs from the member of the same digits. */
  default Member memberOf(long key) {
    return memberAt(XxHash64.hash(key, 0));
  }

  /** The member that holds a key first; the same as for the text with these bytes in UTF-8. */
  default Member memberOf(byte[] key) {
    return memberAt(XxHash64.hash(key, 0));
  }

  private Member memberAt(long point) {
    return cluster().member(indexAt(point));
  }

  /**
   * The members that hold a key: distinct, spread over failure domains, {@link #memberOf} first.
   *
   * @param replicas 1 to the number of members
   * @throws IllegalArgumentException if there are fewer members
   */
  default List<Member> membersOf(String key, int replicas) {
    return membersAt(XxHash64.hash(key, 0), replicas);
  }

  /** {@link #membersOf(String, int)} for a numeric key. */
  default List<Member> membersOf(long key, int replicas) {
    return membersAt(XxHash64.hash(key, 0), replicas);
  }

  /** {@link #membersOf(String, int)} for a key in bytes. */
  default List<Member> membersOf(byte[] key, int replicas) {
    return membersAt(XxHash64.hash(key, 0), replicas);
  }

  private List<Member> membersAt(long point, int replicas) {
    return cluster().members(indicesAt(point, replicas));
  }

  /** The index in the cluster of the member that holds a point first. */
  @SuppressWarnings("deprecation") // Schemes for earlier versions implement primary().
  default int indexAt(long point) {
    return primary(point);
  }

  /**
   * The indices in the cluster of the members that hold a point: distinct, spread over failure
   * domains, {@link #indexAt} first. With fewer replicas it is the beginning of the same list.
   *
   * @param replicas 1 to the number of members
   * @throws IllegalArgumentException if there are fewer members
   */
  @SuppressWarnings("deprecation") // Schemes for earlier versions implement replicas().
  default int[] indicesAt(long point, int replicas) {
    return replicas(point, replicas);
  }

  /**
   * The same as {@link #indexAt}.
   *
   * @deprecated It looks as if it took a key, and gives all small numbers to one member. Use {@link
   *     #memberOf(long)} for keys, and {@link #indexAt} for hashes.
   */
  @Deprecated
  default int primary(long point) {
    return indexAt(point);
  }

  /**
   * The same as {@link #indicesAt}.
   *
   * @deprecated Use {@link #membersOf(long, int)} for keys, and {@link #indicesAt} for hashes.
   */
  @Deprecated
  default int[] replicas(long point, int replicas) {
    return indicesAt(point, replicas);
  }
}
