package dev.synod.checker.isolation;

import dev.synod.checker.columns.IntList;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The orders of writers that lists show which are no prefix of the longest list of their key. At
 * read uncommitted such lists are allowed, since what was read may have been rolled back. But what
 * was not rolled back has one order.
 */
final class ShownOrders {

  private final Observations found;
  private final TransactionHistory history;
  private final Map<Integer, int[]> longest = new TreeMap<>();

  ShownOrders(Observations found) {
    this.found = found;
    this.history = found.history;
  }

  /**
   * Adds the dependencies that the longest list does not show.
   *
   * @return a read that shows another order of the writers than another read; null if there is none
   */
  ReadAnomalies.@Nullable Place addTo(DependencyList edges) {
    for (int read = 0; read < history.operations(); read++) {
      if (history.kinds[read] == TransactionHistory.READ_LIST
          && !ListEncoding.isPrefix(history.values[read])
          && history.isCommitted(found.owners[read])) {
        int[] writers = writers(read);
        if (!agrees(history.keys[read], writers)) {
          return new ReadAnomalies.Place(found.owners[read], read, found.owners[read]);
        }
        addInterleaved(read, writers, edges);
      }
    }
    longest.forEach((key, writers) -> addOrder(key, writers, edges));
    return null;
  }

  /** Whether one order is a prefix of the other; if so keeps the longer one. */
  private boolean agrees(int key, int[] writers) {
    int[] known = longest.computeIfAbsent(key, this::ofLongestList);
    int common = Math.min(known.length, writers.length);
    if (writers.length > known.length) {
      longest.put(key, writers);
    }
    return Arrays.equals(known, 0, common, writers, 0, common);
  }

  private int[] ofLongestList(int key) {
    int[] writers = new int[found.chains.length(key)];
    Arrays.setAll(writers, i -> found.chains.entry(key, i));
    return writers;
  }

  /** The transactions whose elements a list has, without those that took no effect. */
  private int[] writers(int read) {
    IntList writers = new IntList();
    for (long element : history.listOfOthers(read)) {
      int write = history.writes.writer(history.keys[read], element);
      int owner = write < 0 ? -1 : found.owners[write];
      boolean again = !writers.isEmpty() && writers.get(writers.size() - 1) == owner;
      if (write >= 0 && !again && found.isVisible(owner)) {
        writers.add(owner);
      }
    }
    return writers.toArray();
  }

  /** Whoever wrote before the last writer, and has elements that are missing, also wrote later. */
  private void addInterleaved(int read, int[] writers, DependencyList edges) {
    long[] list = history.listOfOthers(read);
    Arrays.sort(list);
    for (int i = 0; i < writers.length - 1; i++) {
      int last = writers[writers.length - 1];
      if (writers[i] != last && hasMore(writers[i], history.keys[read], list)) {
        edges.add(writers[i], last, DependencyKind.WW);
        edges.add(last, writers[i], DependencyKind.WW);
      }
    }
  }

  private boolean hasMore(int writer, int key, long[] sorted) {
    for (int i = history.firstOperations[writer]; i < history.firstOperations[writer + 1]; i++) {
      if (history.isWrite(i)
          && history.keys[i] == key
          && Arrays.binarySearch(sorted, history.values[i]) < 0) {
        return true;
      }
    }
    return false;
  }

  private void addOrder(int key, int[] writers, DependencyList edges) {
    for (int i = 1; i < writers.length; i++) {
      edges.add(writers[i - 1], writers[i], DependencyKind.WW);
    }
    int last = writers.length - 1;
    for (int i = 0; i < found.writerCount(key) && last >= 0; i++) {
      int writer = found.writer(key, i);
      if (Arrays.stream(writers).noneMatch(shown -> shown == writer)) {
        edges.add(writers[last], writer, DependencyKind.WW);
      }
    }
  }
}
