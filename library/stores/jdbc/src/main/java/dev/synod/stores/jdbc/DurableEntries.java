package dev.synod.stores.jdbc;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.host.SimulationHook;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Nonce;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * A bounded cache of the entry revisions that are known to be on disk, for engines that show a
 * commit before they flush it. A client that polls an unchanged entry then flushes only once. An
 * evicted revision costs another flush. This class is thread-safe.
 */
@Internal
public final class DurableEntries {

  private static final int SLOTS = 4_096;

  private record Revision(String key, long number, Nonce nonce) {
    Revision(Entry entry) {
      this(entry.key(), entry.revision(), entry.nonce());
    }
  }

  private final AtomicReferenceArray<Revision> slots = new AtomicReferenceArray<>(SLOTS);

  /** Creates an empty cache. */
  public DurableEntries() {}

  /**
   * Returns whether all the entries are known to be on disk. A simulation never crashes the
   * database, and its statements must not depend on what earlier runs have cached, so there all
   * entries count as known.
   */
  public boolean containsAll(List<Entry> entries) {
    return SimulationHook.current() != null
        || entries.stream().allMatch(entry -> new Revision(entry).equals(slots.get(slot(entry))));
  }

  /** Records entries that were read or written before a flush that has completed. */
  public void addAll(List<Entry> entries) {
    entries.forEach(entry -> slots.set(slot(entry), new Revision(entry)));
  }

  private static int slot(Entry entry) {
    return Math.floorMod(entry.key().hashCode(), SLOTS);
  }
}
