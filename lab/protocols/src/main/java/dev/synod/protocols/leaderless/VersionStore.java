package dev.synod.protocols.leaderless;

import dev.synod.core.history.Value;
import dev.synod.core.protocol.JournalRecord;
import dev.synod.protocols.replication.CompactingJournal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The versions that a member stores. Other members see a version only when it is on disk, so that a
 * crash removes nothing that was read.
 */
final class VersionStore {

  private final CompactingJournal disk;
  private final Version nothing;
  private final Predicate<Timestamp> isLongAgo;

  /** For look-ups of keys. */
  private final Map<String, Row> rows = new HashMap<>();

  /** For iterations over ranges. */
  private final SortedMap<Integer, SortedMap<String, Row>> ranges = new TreeMap<>();

  private final long[] digests = new long[PreferenceLists.PARTITIONS * PreferenceLists.RANGES];

  /** Versions that are not durable yet, in order. */
  private final Deque<Unflushed> unflushed = new ArrayDeque<>();

  /** The deleted keys, in the order of their deletion. */
  private final SortedMap<Timestamp, String> deleted = new TreeMap<>();

  /** A key. */
  private static final class Row {
    private final String key;
    private final int range;
    private Version latest;
    private Version durable;
    private long digest;

    private Row(String key, Version nothing) {
      this.key = key;
      range = PreferenceLists.range(key);
      latest = nothing;
      durable = nothing;
    }
  }

  private record Unflushed(long writes, Row row, Version version) {}

  /**
   * An empty replica.
   *
   * @param nothing the version of a key that was never written
   * @param isLongAgo whether every replica must know of a deletion by now
   */
  VersionStore(CompactingJournal disk, Version nothing, Predicate<Timestamp> isLongAgo) {
    this.disk = disk;
    this.nothing = nothing;
    this.isLongAgo = isLongAgo;
  }

  // ---- versions

  /** The version of a key, durable or not. */
  Version latest(String key) {
    Row row = rows.get(key);
    return row == null ? nothing : row.latest;
  }

  /** The version of a key on disk. */
  Version durable(String key) {
    Row row = rows.get(key);
    return row == null ? nothing : row.durable;
  }

  /** Merges a version into the stored one. Ignores old deletions of unknown keys. */
  void store(String key, Version version) {
    Row known = rows.get(key);
    if (known == null ? isNothing(version) : known.latest.covers(version)) {
      return;
    }
    Row row = known == null ? row(key) : known;
    row.latest = row.latest.merge(version);
    long writes = disk.append(new LeaderlessRecord.Held(key, row.latest));
    unflushed.add(new Unflushed(writes, row, row.latest));
  }

  private boolean isNothing(Version version) {
    Timestamp deletion = deletion(version);
    return nothing.covers(version) || (deletion != null && isLongAgo.test(deletion));
  }

  private Row row(String key) {
    Row known = rows.get(key);
    if (known != null) {
      return known;
    }
    Row row = new Row(key, nothing);
    rows.put(key, row);
    ranges.computeIfAbsent(row.range, range -> new TreeMap<>()).put(key, row);
    return row;
  }

  /** This number of writes is durable. */
  void flushed(long writes) {
    while (!unflushed.isEmpty() && unflushed.element().writes <= writes) {
      Unflushed first = unflushed.remove();
      settle(first.row, first.version);
    }
  }

  private void settle(Row row, Version version) {
    Timestamp before = deletion(row.durable);
    Timestamp now = deletion(version);
    if (before != null) {
      deleted.remove(before);
    }
    if (now != null) {
      deleted.put(now, row.key);
    }
    row.durable = version;
    digests[row.range] -= row.digest;
    row.digest = mixed(row.key, version);
    digests[row.range] += row.digest;
  }

  /** The time of a deletion; null if the version is none, or must not be forgotten. */
  private static @Nullable Timestamp deletion(Version version) {
    return version instanceof Version.Stamped stamped
            && stamped.value().equals(Value.NIL)
            && !stamped.timestamp().equals(Timestamp.NONE)
        ? stamped.timestamp()
        : null;
  }

  private static long mixed(String key, Version version) {
    return (version.digest() ^ key.hashCode()) * 0x9E3779B97F4A7C15L;
  }

  // ---- the journal

  /** Restores a version from the journal. */
  void restore(String key, Version version) {
    Row row = row(key);
    row.latest = version;
    settle(row, version);
  }

  /** The versions as records. */
  List<JournalRecord> records() {
    List<JournalRecord> records = new ArrayList<>(rows.size());
    for (SortedMap<String, Row> range : ranges.values()) {
      range.forEach((key, row) -> records.add(new LeaderlessRecord.Held(key, row.latest)));
    }
    return records;
  }

  /** Removes a key and its deletion. */
  void forget(String key) {
    Row row = rows.remove(key);
    if (row != null) {
      Timestamp deletion = deletion(row.durable);
      if (deletion != null) {
        deleted.remove(deletion);
      }
      digests[row.range] -= row.digest;
      ranges.getOrDefault(row.range, new TreeMap<>()).remove(key);
    }
  }

  /** Removes the keys that were deleted long ago. */
  void forgetDeleted() {
    for (String key : deletedLongAgo()) {
      forget(key);
      disk.append(new LeaderlessRecord.Forgotten(key));
    }
  }

  private List<String> deletedLongAgo() {
    List<String> keys = new ArrayList<>();
    for (Map.Entry<Timestamp, String> deletion : deleted.entrySet()) {
      if (!isLongAgo.test(deletion.getKey())) {
        break;
      }
      if (durable(deletion.getValue()).covers(latest(deletion.getValue()))) {
        keys.add(deletion.getValue());
      }
    }
    return keys;
  }

  // ---- digests

  /** The digests of all partitions: the sums of the digests of their ranges. */
  long[] partitions() {
    long[] partitions = new long[PreferenceLists.PARTITIONS];
    for (int range = 0; range < digests.length; range++) {
      partitions[range / PreferenceLists.RANGES] += digests[range];
    }
    return partitions;
  }

  /** The digests of the ranges of a partition. */
  long[] ranges(int partition) {
    int first = partition * PreferenceLists.RANGES;
    return Arrays.copyOfRange(digests, first, first + PreferenceLists.RANGES);
  }

  /** The digests of the keys of a range. */
  SortedMap<String, Long> inventory(int range) {
    SortedMap<String, Long> inventory = new TreeMap<>();
    ranges
        .getOrDefault(range, new TreeMap<>())
        .forEach((key, row) -> inventory.put(key, row.digest));
    return inventory;
  }

  /** The number of keys. */
  int size() {
    return rows.size();
  }
}
