package dev.synod.protocols.multileader;

import dev.synod.core.protocol.JournalRecord;
import dev.synod.core.protocol.Outbox;
import dev.synod.protocols.replication.CompactingJournal;
import dev.synod.protocols.store.Digests;
import dev.synod.time.vector.Dot;
import dev.synod.time.vector.VectorClock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The state of a member, and the updates from which it results: all that are in the journal, and
 * those on disk, which are visible. Both sets are causally closed: they contain no update without
 * those on which it depends.
 */
final class CausalReplica {

  private final State nothing;
  private final CompactingJournal disk;

  private final Map<String, State> written = new LinkedHashMap<>();
  private VectorClock logged = VectorClock.empty();

  /** The most recently changed key is the last one. */
  private final LinkedHashMap<String, Shown> shown = new LinkedHashMap<>();

  private VectorClock known = VectorClock.empty();
  private long digest;

  private final ArrayDeque<Unflushed> unflushed = new ArrayDeque<>();
  private long start;

  /** The state of a key, and all known updates when it last changed. */
  private record Shown(State state, VectorClock known) {}

  /** States that become visible when a number of writes is durable. */
  private record Unflushed(long writes, List<Entry> entries, VectorClock logged) {}

  CausalReplica(MultiLeader config, Outbox output) {
    nothing = config.nothing();
    disk =
        new CompactingJournal(
            output, this::records, last -> config.mostRecords() + 2L * written.size());
  }

  /** Restores the state from the journal, and counts this start. */
  void restore(List<JournalRecord> journal) {
    for (JournalRecord record : journal) {
      switch ((MultiLeaderRecord) record) {
        case MultiLeaderRecord.Started(long number) -> start = number;
        case MultiLeaderRecord.Happened(Update update) -> {
          written.put(update.key(), written(update.key()).after(update));
          logged = logged.increment(update.dot().node());
        }
        case MultiLeaderRecord.Learnt(List<Entry> entries, VectorClock others) -> {
          joined(entries).forEach(entry -> written.put(entry.key(), entry.state()));
          logged = logged.merge(others);
        }
      }
    }
    known = logged;
    written.forEach((key, state) -> show(new Entry(key, state)));
    disk.recovered(journal);
    start++;
    write(new MultiLeaderRecord.Started(start), List.of());
  }

  /** The number of the member's start. */
  long start() {
    return start;
  }

  // ---- writing

  /** Whether an update is new, and all on which it depends are here. */
  boolean isNext(Update update) {
    long origin = update.dot().node();
    return update.dot().counter() == logged.counter(origin) + 1
        && logged.increment(origin).dominates(update.clock());
  }

  /** Stores such an update. */
  void store(Update update) {
    logged = logged.increment(update.dot().node());
    Entry entry = new Entry(update.key(), written(update.key()).after(update));
    write(new MultiLeaderRecord.Happened(update), List.of(entry));
  }

  /** Stores the states and updates of another member. */
  void learn(List<Entry> entries, VectorClock others) {
    logged = logged.merge(others);
    write(new MultiLeaderRecord.Learnt(entries, others), joined(entries));
  }

  private List<Entry> joined(List<Entry> entries) {
    List<Entry> joined = new ArrayList<>(entries.size());
    for (Entry entry : entries) {
      joined.add(new Entry(entry.key(), written(entry.key()).join(entry.state())));
    }
    return joined;
  }

  /** Appends a record. Its states become visible when it is durable. */
  private void write(MultiLeaderRecord record, List<Entry> entries) {
    entries.forEach(entry -> written.put(entry.key(), entry.state()));
    long writes = disk.append(record);
    unflushed.add(new Unflushed(writes, entries, logged));
  }

  /** The records that replace the journal at a checkpoint. */
  private List<JournalRecord> records() {
    List<Entry> all = new ArrayList<>(written.size());
    written.forEach((key, state) -> all.add(new Entry(key, state)));
    return List.of(new MultiLeaderRecord.Started(start), new MultiLeaderRecord.Learnt(all, logged));
  }

  /** This number of writes is durable. */
  void flushed(long durable) {
    while (!unflushed.isEmpty() && unflushed.element().writes() <= durable) {
      Unflushed next = unflushed.remove();
      known = next.logged();
      next.entries().forEach(this::show);
    }
  }

  private void show(Entry entry) {
    Shown before = shown.putLast(entry.key(), new Shown(entry.state(), known));
    digest += Digests.entry(entry.key(), entry.state().value());
    if (before != null) {
      digest -= Digests.entry(entry.key(), before.state().value());
    }
  }

  // ---- reading

  /** All updates in the journal. */
  VectorClock logged() {
    return logged;
  }

  /** The state of a key with all updates in the journal. */
  State written(String key) {
    return written.getOrDefault(key, nothing);
  }

  boolean has(Dot update) {
    return logged.contains(update);
  }

  /** All updates on disk. */
  VectorClock known() {
    return known;
  }

  /** The state of a key with all updates on disk. */
  State shown(String key) {
    Shown found = shown.get(key);
    return found == null ? nothing : found.state();
  }

  /** The digest of the visible state. */
  long digest() {
    return digest;
  }

  int size() {
    return shown.size();
  }

  /**
   * The keys changed by updates that another member lacks. Stops at the latest change that the
   * other knows, with all before it.
   */
  List<Entry> changedSince(VectorClock theirs) {
    List<Entry> changed = new ArrayList<>();
    for (Map.Entry<String, Shown> latest : shown.sequencedEntrySet().reversed()) {
      if (theirs.dominates(latest.getValue().known())) {
        return changed;
      }
      State state = latest.getValue().state();
      if (!theirs.dominates(state.past())) {
        changed.add(new Entry(latest.getKey(), state));
      }
    }
    return changed;
  }
}
