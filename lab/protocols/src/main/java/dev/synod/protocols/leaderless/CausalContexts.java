package dev.synod.protocols.leaderless;

import dev.synod.core.protocol.SessionToken;
import dev.synod.time.vector.VectorClock;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The causal contexts of a session, by key. A write replaces the versions in its context. The
 * number of contexts is limited: without one the next write creates siblings, and loses nothing.
 */
record CausalContexts(SortedMap<String, VectorClock> byKey) implements SessionToken {

  static final int MOST_KEYS = 100;

  CausalContexts {
    byKey = Collections.unmodifiableSortedMap(byKey);
  }

  /** The context in an answer about one key. */
  CausalContexts(String key, VectorClock context) {
    this(new TreeMap<>(Collections.singletonMap(key, context)));
  }

  /** The session's context for a key. */
  static VectorClock of(SessionToken seen, String key) {
    return seen instanceof CausalContexts contexts
        ? contexts.byKey.getOrDefault(key, VectorClock.empty())
        : VectorClock.empty();
  }

  @Override
  public SessionToken and(SessionToken other) {
    if (!(other instanceof CausalContexts later)) {
      return this;
    }
    SortedMap<String, VectorClock> together = new TreeMap<>(byKey);
    later.byKey.forEach((key, context) -> together.merge(key, context, VectorClock::merge));
    for (String key : byKey.keySet()) {
      if (together.size() > MOST_KEYS && !later.byKey.containsKey(key)) {
        together.remove(key);
      }
    }
    return new CausalContexts(together);
  }

  @Override
  public int fingerprint() {
    return byKey.hashCode();
  }
}
