package dev.synod.stores.zookeeper;

import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Stored;

/**
 * An entry at one version of its znode.
 *
 * @param stored the entry
 * @param version of the znode
 * @param sinceMicros when that version was written, by the leader's clock, rounded up
 */
record Snapshot(Stored stored, int version, long sinceMicros) {

  /** The instant at which to check leases: now, but not before the write. */
  long judgedAt(long nowMicros) {
    return Math.max(nowMicros, sinceMicros);
  }

  Entry entry(long nowMicros) {
    return stored.entry(judgedAt(nowMicros));
  }
}
