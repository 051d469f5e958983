package dev.synod.checker.isolation;

import dev.synod.checker.columns.IntList;
import java.util.Arrays;

/**
 * A directed graph with kinds of edges, in two arrays. The edges of a node are adjacent. An edge is
 * one int, with its kind in the upper bits and its target in the lower ones.
 */
// Arrays for speed; they are neither compared nor changed.
@SuppressWarnings("ArrayRecordComponent")
record Graph(int[] offsets, int[] edges) {

  /** Nodes are below this. */
  static final int NODES = 1 << 28;

  static Graph of(int nodes, IntList from, IntList edges) {
    int[] offsets = new int[nodes + 2];
    for (int i = 0; i < from.size(); i++) {
      offsets[from.get(i) + 2]++;
    }
    for (int node = 0; node < nodes; node++) {
      offsets[node + 2] += offsets[node + 1];
    }
    int[] sorted = new int[from.size()];
    for (int i = 0; i < from.size(); i++) {
      sorted[offsets[from.get(i) + 1]++] = edges.get(i);
    }
    return new Graph(Arrays.copyOf(offsets, nodes + 1), sorted);
  }

  int nodes() {
    return offsets.length - 1;
  }

  /** The number of edges that lead to each node. */
  int[] predecessorCounts() {
    int[] counts = new int[nodes()];
    for (int edge = 0; edge < edges.length; edge++) {
      counts[target(edge)]++;
    }
    return counts;
  }

  /** The position of a node's first edge. */
  int first(int node) {
    return offsets[node];
  }

  /** The position after a node's last edge. */
  int end(int node) {
    return offsets[node + 1];
  }

  int target(int position) {
    return edges[position] & (NODES - 1);
  }

  int kind(int position) {
    return edges[position] >>> 28;
  }

  static int edge(int target, int kind) {
    return kind << 28 | target;
  }
}
