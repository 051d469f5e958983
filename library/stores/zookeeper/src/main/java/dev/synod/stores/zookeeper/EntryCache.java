package dev.synod.stores.zookeeper;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A cache of entries, which saves a round trip if an entry has not changed. A write is conditional
 * on the cached version, so an outdated entry is harmless.
 */
final class EntryCache {

  /** Longer values are not cached. */
  static final int GREATEST_VALUE_BYTES = 4 << 10;

  private static final int MOST = 4_096;

  private final ReentrantLock lock = new ReentrantLock();
  private final Map<String, CachedEntry> entries = new LinkedHashMap<>(16, 0.75f, true);

  /**
   * A cached entry.
   *
   * @param snapshot of the entry
   * @param epoch from before the read of the entry
   */
  record CachedEntry(Snapshot snapshot, int epoch) {}

  Optional<CachedEntry> of(String key) {
    lock.lock();
    try {
      return Optional.ofNullable(entries.get(key));
    } finally {
      lock.unlock();
    }
  }

  void keep(Snapshot snapshot, int epoch) {
    String key = snapshot.stored().key();
    if (snapshot.stored().value().size() > GREATEST_VALUE_BYTES) {
      forget(key);
      return;
    }
    lock.lock();
    try {
      entries.put(key, new CachedEntry(snapshot, epoch));
      if (entries.size() > MOST) {
        entries.remove(entries.keySet().iterator().next());
      }
    } finally {
      lock.unlock();
    }
  }

  void forget(String key) {
    lock.lock();
    try {
      entries.remove(key);
    } finally {
      lock.unlock();
    }
  }
}
