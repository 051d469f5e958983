package dev.synod.protocols.leaderless;

import dev.synod.core.history.Value;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which values may be replaced, because the writer had read them. It uses the clients' reads
 * and writes, not the causal contexts, which may be wrong.
 */
final class Replacements {

  private record Session(long name, String key) {}

  private final Map<Session, Set<Value>> seen = new HashMap<>();
  private final Map<String, Set<Value>> replaceable = new HashMap<>();

  /** A session read these siblings. */
  void reads(long session, String key, Version.Siblings siblings) {
    seen(session, key).addAll(siblings.set().values());
  }

  /** A session wrote a value. */
  void writes(long session, String key, Value value) {
    Set<Value> before = seen(session, key);
    replaceable.computeIfAbsent(key, none -> new HashSet<>()).addAll(before);
    before.add(value);
  }

  private Set<Value> seen(long session, String key) {
    return seen.computeIfAbsent(new Session(session, key), none -> new HashSet<>());
  }

  /** Finds a value of either version that the merged one lacks, although no writer had read it. */
  @Nullable Value lost(String key, Version.Siblings now, Version one, Version other) {
    List<Value> kept = now.set().values();
    Value lost = lost(key, kept, one);
    return lost == null ? lost(key, kept, other) : lost;
  }

  private @Nullable Value lost(String key, List<Value> kept, Version before) {
    if (before instanceof Version.Siblings siblings) {
      Set<Value> replaced = replaceable.getOrDefault(key, new HashSet<>());
      for (Value value : siblings.set().values()) {
        if (!kept.contains(value) && !replaced.contains(value)) {
          return value;
        }
      }
    }
    return null;
  }
}
