package dev.synod.checker.isolation;

import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** Finds the longest list that was read of each key, even if lists contradict each other. */
final class LongestLists {

  private final TransactionHistoryBuilder builder;
  private final byte[] statuses;
  private final int[] firstOperations;

  LongestLists(TransactionHistoryBuilder builder) {
    this.builder = builder;
    this.statuses = builder.statuses();
    this.firstOperations = builder.firstOperations();
  }

  void straighten() {
    Map<Integer, long[]> longer = new TreeMap<>();
    @Nullable LongList[] longestLists = builder.longestLists();
    forEachCommittedListRead(operation -> {
      long[] list = otherList(operation);
      int key = builder.keys.get(operation);
      if (list != null && list.length > length(longer.get(key), longestLists[key])) {
        longer.put(key, list);
      }
    });
    if (!longer.isEmpty()) {
      replace(longer, longestLists);
    }
  }

  private static int length(long @Nullable [] list, @Nullable LongList longest) {
    return Math.max(list == null ? 0 : list.length, longest == null ? 0 : longest.size());
  }

  private void replace(Map<Integer, long[]> longer, @Nullable LongList[] old) {
    longer.forEach((key, list) -> builder.replaceLongest(key, LongList.of(list)));
    forEachCommittedListRead(operation -> {
      int key = builder.keys.get(operation);
      long[] longest = longer.get(key);
      LongList before = old[key];
      if (longest == null || before == null) {
        return;
      }
      long[] otherList = otherList(operation);
      long code = builder.values.get(operation);
      int own = ListEncoding.own(code);
      long[] list = otherList != null ? otherList : before.prefix(ListEncoding.length(code));
      if (list.length <= longest.length
          && Arrays.equals(list, 0, list.length, longest, 0, list.length)) {
        builder.values.set(operation, ListEncoding.prefix(list.length, own));
      } else if (otherList == null) {
        builder.otherLists.add(list);
        builder.values.set(operation, ListEncoding.otherList(builder.otherLists.size() - 1, own));
      }
    });
  }

  private long @Nullable [] otherList(int operation) {
    long code = builder.values.get(operation);
    return ListEncoding.isPrefix(code)
        ? null
        : builder.otherLists.get(ListEncoding.otherList(code));
  }

  private void forEachCommittedListRead(IntConsumer visit) {
    for (int transaction = 0; transaction < statuses.length; transaction++) {
      if (statuses[transaction] == TransactionHistory.COMMITTED) {
        for (int i = firstOperations[transaction]; i < firstOperations[transaction + 1]; i++) {
          if (builder.isListRead(i)) {
            visit.accept(i);
          }
        }
      }
    }
  }
}
