package dev.synod.protocols.raft;

import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Outbox;
import java.util.ArrayList;
import java.util.List;

/**
 * The replicated log: the entries after a base, in memory. Changes are written to the journal in
 * the same step.
 */
final class RaftLog {

  /** The term of an entry that is not in the log. */
  static final long UNKNOWN = -1;

  private final Outbox outbox;
  private final List<Entry> entries = new ArrayList<>();
  private long baseIndex;
  private long baseTerm;
  private ConfigurationHistory configurations;
  private Durability durability;
  private long truncations;
  private long truncatedFrom;

  /** A log that starts with a snapshot and these durable entries. */
  RaftLog(Outbox outbox, RaftSnapshot snapshot, List<Entry> followers) {
    this.outbox = outbox;
    baseIndex = snapshot.index();
    baseTerm = snapshot.term();
    configurations = new ConfigurationHistory(snapshot.index(), snapshot.configuration());
    for (Entry entry : followers) {
      add(entry);
    }
    durability = new Durability(lastIndex());
  }

  /** The index before the first entry in memory. */
  long baseIndex() {
    return baseIndex;
  }

  long lastIndex() {
    return baseIndex + entries.size();
  }

  long lastTerm() {
    return entries.isEmpty() ? baseTerm : entries.getLast().term();
  }

  /** The term of an entry; {@link #UNKNOWN} if it is compacted or does not exist yet. */
  long termAt(long index) {
    if (index < baseIndex || index > lastIndex()) {
      return UNKNOWN;
    }
    return index == baseIndex ? baseTerm : entries.get(slot(index)).term();
  }

  /** The entry at an index between the base and the end. */
  Entry entry(long index) {
    if (index <= baseIndex || index > lastIndex()) {
      throw new IndexOutOfBoundsException(
          "entry " + index + ": the log has " + (baseIndex + 1) + " to " + lastIndex());
    }
    return entries.get(slot(index));
  }

  private int slot(long index) {
    return (int) (index - baseIndex - 1);
  }

  /**
   * An immutable copy of entries from an index on.
   *
   * @param most the maximum number
   */
  List<Entry> from(long index, int most) {
    int first = slot(index);
    int count = Math.min(most, entries.size() - first);
    return count <= 0 ? List.of() : List.copyOf(entries.subList(first, first + count));
  }

  /**
   * The last index up to {@code index} whose term is at most {@code term}: the last entry that can
   * match a log with this term at this index. Skips whole terms, so that a conflict costs one round
   * trip per term instead of one per entry (section 3.5).
   */
  long lastPossibleMatch(long index, long term) {
    long candidate = Math.min(index, lastIndex());
    while (candidate > baseIndex && termAt(candidate) > term) {
      candidate--;
    }
    return candidate;
  }

  /** Appends entries after the last one. */
  void append(List<Entry> further) {
    for (Entry entry : further) {
      add(entry);
    }
    outbox.append(new RaftRecord.Appended(further));
    durability.written(outbox.writes(), lastIndex());
  }

  private void add(Entry entry) {
    if (entry.index() != lastIndex() + 1) {
      throw new IllegalStateException(
          "entry " + entry.index() + " does not follow entry " + lastIndex());
    }
    entries.add(entry);
    configurations.appended(entry);
  }

  /** Removes all entries from this index on. It is after the base. */
  void truncateFrom(long index) {
    entries.subList(slot(index), entries.size()).clear();
    configurations.truncated(index);
    durability.truncated(index);
    truncations++;
    truncatedFrom = index;
    outbox.append(new RaftRecord.Truncated(index));
  }

  /** Removes entries up to this index from memory. A checkpoint compacts the journal. */
  void compactTo(long index, long snapshotIndex) {
    if (index > baseIndex) {
      baseTerm = termAt(index);
      entries.subList(0, slot(index + 1)).clear();
      baseIndex = index;
    }
    configurations.compacted(snapshotIndex);
  }

  /** Replaces the whole log by a snapshot. */
  void replaceBy(RaftSnapshot snapshot) {
    entries.clear();
    baseIndex = snapshot.index();
    baseTerm = snapshot.term();
    configurations = new ConfigurationHistory(snapshot.index(), snapshot.configuration());
    durability.truncated(1);
    truncations++;
    truncatedFrom = 1;
  }

  /** The last write was a checkpoint with the whole log. */
  void checkpointed() {
    durability.written(outbox.writes(), lastIndex());
  }

  void flushed(long writes) {
    durability.flushed(writes);
  }

  /** The last index that survives a crash. */
  long durableIndex() {
    return durability.durableIndex();
  }

  /** The configuration in force: the last one in the log, committed or not. */
  ClusterConfiguration configuration() {
    return configurations.current();
  }

  /** The index of the current configuration's entry. */
  long configurationIndex() {
    return configurations.currentIndex();
  }

  ClusterConfiguration configurationAt(long index) {
    return configurations.at(index);
  }

  boolean isVoterSince(long index, NodeId node) {
    return configurations.isVoterSince(index, node);
  }

  /** The number of truncations, for invariants. */
  long truncations() {
    return truncations;
  }

  /** The first index of the last truncation, for invariants. */
  long truncatedFrom() {
    return truncatedFrom;
  }
}
