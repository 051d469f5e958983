package dev.synod.checker.columns;

import java.util.Arrays;

/**
 * The numbers 0, 1, 2 and so on, sorted into groups by counting. Within a group they ascend.
 *
 * @param starts the index in {@code items} of each group's first item, and the number of items
 * @param items the items, group by group
 */
// Arrays for speed; they are neither compared nor changed.
@SuppressWarnings("ArrayRecordComponent")
public record Groups(int[] starts, int[] items) {

  /**
   * Sorts items into groups.
   *
   * @param groupOf the group of each item; negative to leave the item out
   * @param groups the number of groups
   */
  public static Groups of(int[] groupOf, int groups) {
    int[] starts = new int[groups + 1];
    for (int group : groupOf) {
      if (group >= 0) {
        starts[group + 1]++;
      }
    }
    for (int group = 0; group < groups; group++) {
      starts[group + 1] += starts[group];
    }
    int[] next = starts.clone();
    int[] items = new int[starts[groups]];
    for (int item = 0; item < groupOf.length; item++) {
      if (groupOf[item] >= 0) {
        items[next[groupOf[item]]++] = item;
      }
    }
    return new Groups(starts, items);
  }

  /** The number of groups. */
  public int count() {
    return starts.length - 1;
  }

  /** The index of a group's first item; for the number of groups, the number of items. */
  public int first(int group) {
    return starts[group];
  }

  /** The index after a group's last item. */
  public int end(int group) {
    return starts[group + 1];
  }

  /** The number of items in a group. */
  public int size(int group) {
    return end(group) - first(group);
  }

  /** The item at an index. */
  public int item(int index) {
    return items[index];
  }

  /** The items of a group, in an array of their own. */
  public int[] copy(int group) {
    return Arrays.copyOfRange(items, first(group), end(group));
  }
}
