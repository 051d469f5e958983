package dev.synod.patterns.store;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A scan of entries by key. On most engines it takes one round trip and reads a snapshot. The
 * answer may be out of date when it arrives, so act on it only under a guard.
 */
public interface KeyScan {

  /**
   * Entries in the order of their keys, by code point, tombstones included.
   *
   * @param prefix of all keys; empty for every key
   * @param after only keys greater than this; empty to start. The last key of one answer is the
   *     {@code after} of the next.
   * @param limit 1 to {@link Limits#rows}
   * @throws IllegalArgumentException if an argument is beyond the limits
   * @throws StoreException if the store did not answer
   */
  List<Entry> byKey(String prefix, String after, int limit);

  /**
   * Reads entries in the order of their keys until enough are selected.
   *
   * @param prefix as in {@link #byKey}
   * @param after as in {@link #byKey}
   * @param most how many to select, 1 to {@link Limits#rows}
   * @param selection gets each entry, and returns whether it is selected
   * @return the {@code after} of the rest; empty if there is none
   */
  default Optional<String> select(
      String prefix, String after, int most, Predicate<Entry> selection) {
    String last = after;
    int selected = 0;
    List<Entry> found;
    do {
      found = byKey(prefix, last, most);
      for (Entry entry : found) {
        if (selected == most) {
          return Optional.of(last);
        }
        last = entry.key();
        selected += selection.test(entry) ? 1 : 0;
      }
    } while (found.size() == most);
    return Optional.empty();
  }
}
