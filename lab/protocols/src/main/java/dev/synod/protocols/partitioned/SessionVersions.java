package dev.synod.protocols.partitioned;

import dev.synod.core.protocol.SessionToken;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The versions that a session has seen: the latest one of each slot. A log position alone is not
 * enough, since the slot may have moved.
 */
record SessionVersions(SortedMap<Integer, Version> versions) implements SessionToken {

  /** Does not copy the map, since each answer has a token. */
  SessionVersions {
    versions = Collections.unmodifiableSortedMap(versions);
  }

  /** The version of one slot. */
  SessionVersions(int slot, Version version) {
    this(new TreeMap<>(Collections.singletonMap(slot, version)));
  }

  /**
   * A version of a slot.
   *
   * @param move by which the group got the slot
   * @param position in that group's log
   */
  record Version(long move, long position) implements Comparable<Version> {

    /** The version before all writes. */
    static final Version NONE = new Version(0, 0);

    @Override
    public int compareTo(Version other) {
      int order = Long.compare(move, other.move);
      return order == 0 ? Long.compare(position, other.position) : order;
    }

    private Version latest(Version other) {
      return other.compareTo(this) > 0 ? other : this;
    }
  }

  /** The latest version of a slot that a session has seen. */
  static Version of(SessionToken token, int slot) {
    return token instanceof SessionVersions(SortedMap<Integer, Version> versions)
        ? versions.getOrDefault(slot, Version.NONE)
        : Version.NONE;
  }

  @Override
  public SessionToken and(SessionToken other) {
    if (!(other instanceof SessionVersions(SortedMap<Integer, Version> others))) {
      return this;
    }
    SortedMap<Integer, Version> latest = new TreeMap<>(versions);
    others.forEach((slot, version) -> latest.merge(slot, version, Version::latest));
    return new SessionVersions(latest);
  }

  @Override
  public int fingerprint() {
    int hash = 0;
    for (Map.Entry<Integer, Version> seen : versions.entrySet()) {
      hash = 31 * hash + seen.getKey();
      hash = 31 * hash + Long.hashCode(seen.getValue().move());
      hash = 31 * hash + Long.hashCode(seen.getValue().position());
    }
    return hash;
  }
}
