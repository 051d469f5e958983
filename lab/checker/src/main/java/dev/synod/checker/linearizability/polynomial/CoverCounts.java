package dev.synod.checker.linearizability.polynomial;

/**
 * A segment tree that counts the spans over each cell of a row. Adding or removing a span and
 * finding the next covered or open cell take logarithmic time.
 */
final class CoverCounts {

  private final int leaves;

  /** For each node, the number of spans that cover all of it but not all of its parent. */
  private final int[] whole;

  /** The minimum and maximum cover of a cell below the node, including the node's own. */
  private final int[] least;

  private final int[] greatest;

  CoverCounts(int cells) {
    this.leaves = Math.max(2, Integer.highestOneBit(Math.max(1, cells - 1)) << 1);
    this.whole = new int[2 * leaves];
    this.least = new int[2 * leaves];
    this.greatest = new int[2 * leaves];
  }

  /** Adds this many spans from one cell to before another. */
  void add(int from, int to, int spans) {
    add(1, 0, leaves, from, to, spans);
  }

  private void add(int node, int start, int end, int from, int to, int spans) {
    if (to <= start || end <= from) {
      return;
    }
    if (from <= start && end <= to) {
      whole[node] += spans;
      least[node] += spans;
      greatest[node] += spans;
      return;
    }
    int middle = (start + end) >>> 1;
    add(2 * node, start, middle, from, to, spans);
    add(2 * node + 1, middle, end, from, to, spans);
    least[node] = whole[node] + Math.min(least[2 * node], least[2 * node + 1]);
    greatest[node] = whole[node] + Math.max(greatest[2 * node], greatest[2 * node + 1]);
  }

  /** The first covered cell of a range; {@code to} if there is none. */
  int firstCovered(int from, int to) {
    int found = find(1, 0, leaves, from, 0, true);
    return Math.min(found, to);
  }

  /** The first open cell of a range; {@code to} if there is none. */
  int firstOpen(int from, int to) {
    int found = find(1, 0, leaves, from, 0, false);
    return Math.min(found, to);
  }

  /**
   * The first matching cell of a node.
   *
   * @param above the number of spans that cover all of the node's parent
   * @return a number beyond all cells if there is none
   */
  private int find(int node, int start, int end, int from, int above, boolean covered) {
    boolean none = covered ? above + greatest[node] == 0 : above + least[node] > 0;
    if (end <= from || none) {
      return Integer.MAX_VALUE;
    }
    if (node >= leaves) {
      return start;
    }
    int middle = (start + end) >>> 1;
    int inside = above + whole[node];
    int left = find(2 * node, start, middle, from, inside, covered);
    return left != Integer.MAX_VALUE
        ? left
        : find(2 * node + 1, middle, end, from, inside, covered);
  }
}
