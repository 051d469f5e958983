package dev.synod.protocols.raft;

/** Majority quorums. */
final class Majority {

  private Majority() {}

  /** The size of a quorum. */
  static int size(int voters) {
    return voters / 2 + 1;
  }

  /**
   * The greatest value that a quorum has reached, given the value of each voter. Sorts the first
   * {@code voters} values in place; there are few.
   *
   * @return {@link Long#MAX_VALUE} if there are no voters
   */
  static long reached(long[] values, int voters) {
    if (voters == 0) {
      return Long.MAX_VALUE;
    }
    for (int i = 1; i < voters; i++) {
      long value = values[i];
      int hole = i;
      while (hole > 0 && values[hole - 1] > value) {
        values[hole] = values[hole - 1];
        hole--;
      }
      values[hole] = value;
    }
    return values[voters - size(voters)];
  }
}
