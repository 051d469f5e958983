package dev.synod.checker.isolation;

import dev.synod.checker.budget.BudgetMeter;
import dev.synod.checker.columns.IntList;
import java.util.Arrays;

/**
 * The order of appends: for each list key, the chain of transactions that appended to its longest
 * list. An entry of a chain is a run of elements of one transaction. Chains leave out elements of
 * aborted transactions, elements that no transaction wrote, and repeated elements.
 */
final class AppendOrders {

  private static final int NEVER = Integer.MAX_VALUE;

  private final TransactionHistory history;
  private final int[] listStarts;
  private final int[] entriesWithin;
  private final int[] chainStarts;
  private final IntList entries = new IntList();
  private final int[] positions;
  private final int[] firstAborted;
  private final int[] firstGarbage;
  private final int[] firstDuplicate;
  private final int[] firstDirtyUpdate;
  private final int[] firstMisplaced;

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
    positions = new int[history.operations()];
    Arrays.fill(positions, -1);
    firstAborted = never(keys);
    firstGarbage = never(keys);
    firstDuplicate = never(keys);
    firstDirtyUpdate = never(keys);
    firstMisplaced = never(keys);
    for (int key = 0; key < keys; key++) {
      LongList longest = history.longestLists[key];
      if (longest != null) {
        follow(key, longest, owners, meter);
      }
      chainStarts[key + 1] = entries.size();
    }
  }

  private static int[] never(int keys) {
    int[] indexes = new int[keys];
    Arrays.fill(indexes, NEVER);
    return indexes;
  }

  private void follow(int key, LongList longest, int[] owners, BudgetMeter meter) {
    int start = listStarts[key];
    for (int i = 0; i < longest.size() && meter.proceed(8); i++) {
      int operation = history.writes.writer(key, longest.get(i));
      if (operation < 0) {
        firstGarbage[key] = Math.min(firstGarbage[key], i);
      } else if (positions[operation] >= 0) {
        firstDuplicate[key] = Math.min(firstDuplicate[key], i);
      } else {
        positions[operation] = i;
        if (!followsOwn(operation, owners[operation])) {
          firstMisplaced[key] = Math.min(firstMisplaced[key], i);
        }
        int owner = owners[operation];
        if (history.isAborted(owner)) {
          firstAborted[key] = Math.min(firstAborted[key], i);
        } else {
          if (firstAborted[key] < i) {
            firstDirtyUpdate[key] = Math.min(firstDirtyUpdate[key], i);
          }
          if (entries.size() == chainStarts[key] || entries.get(entries.size() - 1) != owner) {
            entries.add(owner);
          }
        }
      }
      entriesWithin[start + i + 1] = entries.size() - chainStarts[key];
    }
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

  /** Whether the list lacks elements of a transaction, or has them in another order. */
  boolean hasMisplaced(int key, int elements) {
    return firstMisplaced[key] < elements;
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

  boolean hasAborted(int key, int elements) {
    return firstAborted[key] < elements;
  }

  boolean hasGarbage(int key, int elements) {
    return firstGarbage[key] < elements;
  }

  boolean hasDuplicate(int key, int elements) {
    return firstDuplicate[key] < elements;
  }

  boolean hasDirtyUpdate(int key, int elements) {
    return firstDirtyUpdate[key] < elements;
  }

  int firstAborted(int key) {
    return firstAborted[key];
  }

  int firstDirtyUpdate(int key) {
    return firstDirtyUpdate[key];
  }
}
