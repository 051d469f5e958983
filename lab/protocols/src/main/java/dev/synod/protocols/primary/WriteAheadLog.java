package dev.synod.protocols.primary;

import dev.synod.core.protocol.Outbox;
import java.util.ArrayList;
import java.util.List;

/**
 * The write-ahead log: the entries after a base, in memory. Changes are written to the journal in
 * the same step.
 */
final class WriteAheadLog {

  /** The epoch of an entry that is not in the log. */
  static final long UNKNOWN = -1;

  private final Outbox outbox;
  private final List<Entry> entries = new ArrayList<>();
  private long baseIndex;
  private long baseEpoch;

  /** The starts of epochs, from the base on. */
  private final List<TimelineHistory.Start> starts = new ArrayList<>();

  /** A log that starts with a base backup and these entries. */
  WriteAheadLog(Outbox outbox, BaseBackup backup, List<Entry> followers) {
    this.outbox = outbox;
    rebase(backup.index(), backup.epoch());
    followers.forEach(this::add);
  }

  private void rebase(long index, long epoch) {
    baseIndex = index;
    baseEpoch = epoch;
    starts.removeIf(start -> start.index() <= index);
    starts.addFirst(new TimelineHistory.Start(index, epoch));
  }

  /** The index before the first entry in memory. */
  long baseIndex() {
    return baseIndex;
  }

  long lastIndex() {
    return baseIndex + entries.size();
  }

  long lastEpoch() {
    return entries.isEmpty() ? baseEpoch : entries.getLast().epoch();
  }

  /** The epoch of an entry; {@link #UNKNOWN} if it is forgotten or does not exist yet. */
  long epochAt(long index) {
    if (index < baseIndex || index > lastIndex()) {
      return UNKNOWN;
    }
    return index == baseIndex ? baseEpoch : entries.get(slot(index)).epoch();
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

  /** The starts of epochs from an index on. It is not before the base. */
  TimelineHistory historyFrom(long index) {
    List<TimelineHistory.Start> known = new ArrayList<>();
    known.add(new TimelineHistory.Start(index, epochAt(index)));
    for (TimelineHistory.Start start : starts) {
      if (start.index() > index) {
        known.add(start);
      }
    }
    return new TimelineHistory(known, lastIndex());
  }

  /** Appends entries after the last one. */
  void append(List<Entry> further) {
    further.forEach(this::add);
    outbox.append(new PrimaryRecord.Written(further));
  }

  private void add(Entry entry) {
    if (entry.index() != lastIndex() + 1) {
      throw new IllegalStateException(
          "entry " + entry.index() + " does not follow entry " + lastIndex());
    }
    if (entry.epoch() != lastEpoch()) {
      starts.add(new TimelineHistory.Start(entry.index(), entry.epoch()));
    }
    entries.add(entry);
  }

  /** Removes all entries after this one. It is not before the base. */
  void rewindTo(long lastKept) {
    entries.subList(slot(lastKept + 1), entries.size()).clear();
    starts.removeIf(start -> start.index() > lastKept);
    outbox.append(new PrimaryRecord.Rewound(lastKept + 1));
  }

  /** Removes entries up to this one from memory. A checkpoint shortens the journal. */
  void forgetTo(long index) {
    if (index > baseIndex) {
      long epoch = epochAt(index);
      entries.subList(0, slot(index + 1)).clear();
      rebase(index, epoch);
    }
  }

  /** Replaces the whole log by a backup. */
  void replaceBy(BaseBackup backup) {
    entries.clear();
    starts.clear();
    rebase(backup.index(), backup.epoch());
  }
}
