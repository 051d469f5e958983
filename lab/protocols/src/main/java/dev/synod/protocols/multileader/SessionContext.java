package dev.synod.protocols.multileader;

import dev.synod.core.protocol.SessionToken;
import dev.synod.time.hybrid.HybridTimestamp;
import dev.synod.time.vector.Dot;
import dev.synod.time.vector.VectorClock;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The updates that a session has seen.
 *
 * @param clock the updates, with all on which they depend
 * @param time of the latest write among them
 * @param values if siblings are kept: the updates that added the values which the session last read
 *     or wrote, by key. A vector clock would include other clients' writes by the same member.
 */
record SessionContext(VectorClock clock, HybridTimestamp time, SortedMap<String, List<Dot>> values)
    implements SessionToken {

  /** The time before all writes. */
  static final HybridTimestamp NEVER = new HybridTimestamp(0);

  /** Of no key. */
  static final SortedMap<String, List<Dot>> NO_VALUES = Collections.emptySortedMap();

  /** The context of a new session. */
  static final SessionContext NONE = new SessionContext(VectorClock.empty(), NEVER, NO_VALUES);

  /**
   * The maximum number of keys. The first ones are forgotten; a write of one of those creates a
   * conflict.
   */
  private static final int MOST_KEYS = 64;

  SessionContext {
    values = Collections.unmodifiableSortedMap(values);
  }

  /** The context in a client's token. */
  static SessionContext of(SessionToken token) {
    return token instanceof SessionContext seen ? seen : NONE;
  }

  /** The context with the values of one key. */
  static SessionContext of(VectorClock clock, String key, List<Dot> values) {
    SortedMap<String, List<Dot>> one = new TreeMap<>();
    one.put(key, List.copyOf(values));
    return new SessionContext(clock, NEVER, one);
  }

  /** Adds a later context, whose values replace the earlier ones. */
  SessionContext then(SessionContext more) {
    SortedMap<String, List<Dot>> latest = values;
    if (!more.values.isEmpty()) {
      latest = new TreeMap<>(values);
      latest.putAll(more.values);
      while (latest.size() > MOST_KEYS) {
        latest.remove(latest.firstKey());
      }
    }
    return new SessionContext(clock.merge(more.clock), latest(more), latest);
  }

  private HybridTimestamp latest(SessionContext other) {
    return other.time.compareTo(time) > 0 ? other.time : time;
  }

  /** Merges two tokens of one session. The later one has seen everything that the other has. */
  @Override
  public SessionToken and(SessionToken token) {
    SessionContext other = of(token);
    return switch (clock.compare(other.clock)) {
      case BEFORE -> then(other);
      case AFTER -> other.then(this);
      case EQUAL, CONCURRENT ->
          new SessionContext(
              clock.merge(other.clock), latest(other), together(values, other.values));
    };
  }

  private static SortedMap<String, List<Dot>> together(
      SortedMap<String, List<Dot>> one, SortedMap<String, List<Dot>> other) {
    if (other.isEmpty()) {
      return one;
    }
    SortedMap<String, List<Dot>> both = new TreeMap<>(one);
    other.forEach((key, dots) ->
        both.merge(
            key,
            dots,
            (mine, theirs) -> Stream.concat(mine.stream(), theirs.stream()).distinct().toList()));
    return both;
  }

  @Override
  public int fingerprint() {
    return 31 * (31 * clock.hashCode() + time.hashCode()) + values.hashCode();
  }
}
