package dev.synod.checker.isolation;

/**
 * A cycle of dependencies.
 *
 * @param transactions in the order of the cycle
 * @param kinds of the dependency of each transaction on the next, and of the last on the first
 */
// Arrays for speed; they are neither compared nor changed.
@SuppressWarnings("ArrayRecordComponent")
record Cycle(int[] transactions, int[] kinds) {

  int transaction(int index) {
    return transactions[index];
  }

  int kind(int index) {
    return kinds[index];
  }

  int length() {
    return transactions.length;
  }

  int target(int index) {
    return transactions[(index + 1) % transactions.length];
  }

  private int count(int mask) {
    int count = 0;
    for (int kind : kinds) {
      count += DependencyKind.in(mask, kind) ? 1 : 0;
    }
    return count;
  }

  private boolean hasAdjacentReadWrites() {
    for (int i = 0; i < kinds.length; i++) {
      if (DependencyKind.in(DependencyKind.ANTI, kinds[i])
          && DependencyKind.in(DependencyKind.ANTI, kinds[(i + 1) % kinds.length])) {
        return true;
      }
    }
    return false;
  }

  /**
   * The name of the cycle by Adya ("Weak Consistency", 1999, chapter 3) and Elle (Kingsbury and
   * Alvaro, VLDB 2020), by its dependencies: ww, the later transaction overwrote a write of the
   * earlier one; wr, it read a write of the earlier one; rw, it overwrote a version that the
   * earlier one had read.
   *
   * <ul>
   *   <li>G0: ww only; G1c: ww and wr;
   *   <li>G-single-item: one rw; G-nonadjacent-item: several, none after another; G2-item: any;
   *   <li>with the suffix {@code -process}: also the order of a session; with {@code -realtime}:
   *       also the order in real time.
   * </ul>
   *
   * <p>A forced dependency counts like a known one of its kind. Two writes whose order the reads
   * leave open are in no cycle of writes: in either order, some transaction has missed one of them.
   */
  String anomaly() {
    int missed = count(DependencyKind.ANTI);
    if (missed == 0 && count(DependencyKind.bit(DependencyKind.FORCED)) > 0) {
      missed = 1;
    }
    String name =
        switch (missed) {
          case 0 -> count(DependencyKind.bit(DependencyKind.WR)) == 0 ? "G0" : "G1c";
          case 1 -> "G-single-item";
          default -> hasAdjacentReadWrites() ? "G2-item" : "G-nonadjacent-item";
        };
    return count(DependencyKind.bit(DependencyKind.REAL_TIME)) > 0
        ? name + "-realtime"
        : count(DependencyKind.bit(DependencyKind.SESSION)) > 0 ? name + "-process" : name;
  }
}
