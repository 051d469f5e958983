package dev.synod.checker.isolation;

import dev.synod.checker.budget.BudgetMeter;
import dev.synod.checker.columns.Indexes;
import dev.synod.checker.columns.IntList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;

/**
 * The order of appends: for each list key, the chain of transactions that appended to its longest
 * list. An entry of a chain is a run of elements of one transaction. Chains leave out elements of
 * aborted transactions, elements that no transaction wrote, and repeated elements.
 */
final class AppendOrders {

  private final TransactionHistory history;
  private final int[] listStarts;
  private final int[] entriesWithin;
  private final int[] chainStarts;
  private final IntList entries = new IntList();
  private final int[] positions;
  private final Map<Integer, Map<Anomaly, Integer>> flaws = new HashMap<>();

  /** The result is unusable if the meter is exhausted afterwards. */
  AppendOrders(TransactionHistory history, int[] owners, BudgetMeter meter) {
    this.history = history;
    int keys = history.keyNames.size();
    listStarts = new int[keys + 1];
    for (int key = 0; key < keys; key++) {
      LongList longest = history.longestLists[key];
      listStarts[key + 1] = listStarts[key] + (longest == null ? 0 : longest.size() + 1);
    }
    entriesWithin = new int[listStarts[keys]];
    chainStarts = new int[keys + 1];
    positions = Indexes.filled(history.operations(), -1);

    for (int key = 0; key < keys; key++) {
      LongList longest = history.longestLists[key];
      if (longest != null) {
        follow(key, longest, owners, meter);
      }
      chainStarts[key + 1] = entries.size();
    }
  }

  private void follow(int key, LongList longest, int[] owners, BudgetMeter meter) {
    int start = listStarts[key];
    boolean aborted = false;
    for (int i = 0; i < longest.size() && meter.proceed(8); i++) {
      int operation = history.writes.writer(key, longest.get(i));
      if (operation < 0) {
        flaw(key, Anomaly.GARBAGE_READ, i);
      } else if (positions[operation] >= 0) {
        flaw(key, Anomaly.DUPLICATE_ELEMENTS, i);
      } else {
        positions[operation] = i;
        if (!followsOwn(operation, owners[operation])) {
          flaw(key, Anomaly.INCOMPATIBLE_ORDER, i);
        }
        int owner = owners[operation];
        if (history.isAborted(owner)) {
          aborted = true;
          flaw(key, Anomaly.G1A, i);
        } else {
          if (aborted) {
            flaw(key, Anomaly.DIRTY_UPDATE, i);
          }
          if (entries.size() == chainStarts[key] || entries.get(entries.size() - 1) != owner) {
            entries.add(owner);
          }
        }
      }
      entriesWithin[start + i + 1] = entries.size() - chainStarts[key];
    }
  }

  private void flaw(int key, Anomaly anomaly, int element) {
    flaws.computeIfAbsent(key, none -> new EnumMap<>(Anomaly.class)).putIfAbsent(anomaly, element);
  }

  /** The anomalies that a key's longest list shows, each with the index of its first element. */
  Map<Anomaly, Integer> flaws(int key) {
    return flaws.isEmpty() ? Map.of() : flaws.getOrDefault(key, Map.of());
  }

  /** Whether the transaction's previous append to the key comes before this one in the list. */
  private boolean followsOwn(int operation, int owner) {
    for (int i = operation - 1; i >= history.firstOperations[owner]; i--) {
      if (history.isWrite(i) && history.keys[i] == history.keys[operation]) {
        return positions[i] >= 0;
      }
    }
    return true;
  }

  /** The number of entries of a key's chain. */
  int length(int key) {
    return chainStarts[key + 1] - chainStarts[key];
  }

  /** The transaction of an entry of a key's chain. */
  int entry(int key, int index) {
    return entries.get(chainStarts[key] + index);
  }

  /** The number of entries that the first elements of the longest list form. */
  int entriesWithin(int key, int elements) {
    return history.longestLists[key] == null ? 0 : entriesWithin[listStarts[key] + elements];
  }

  /** The index of an append's element in the longest list; -1 if it is absent. */
  int position(int operation) {
    return positions[operation];
  }
}
