package dev.synod.patterns.store;

import java.util.List;

/** Scans by key, and by the end of the lease, of stores that keep both orders. */
public interface OrderedScan extends KeyScan {

  /**
   * Returns unreleased entries whose lease has ended, sorted by the end of the lease and then by
   * key. On most engines it takes one round trip and reads a snapshot.
   *
   * @param prefix of all keys; empty for every key
   * @param limit 1 to {@link Limits#rows}
   * @throws IllegalArgumentException if an argument is beyond the limits
   * @throws StoreException if the store did not answer
   */
  List<Entry> due(String prefix, int limit);
}
