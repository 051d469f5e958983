package dev.synod.checker.isolation;

import java.util.Arrays;

/** The writers of each key, grouped by chain and in the order of the chain. */
final class ChainWriters {

  private static final long CHAIN_BITS = 0xFFFF_FFFF_0000_0000L;

  private final int[] starts;
  private final long[] writers;
  private final int[] chainEnds;

  ChainWriters(Observations found, int[] chains) {
    starts = new int[found.keys() + 1];
    for (int key = 0; key < found.keys(); key++) {
      starts[key + 1] = starts[key] + found.writerCount(key);
    }
    writers = new long[starts[found.keys()]];
    chainEnds = new int[writers.length];
    for (int key = 0; key < found.keys(); key++) {
      for (int i = 0; i < found.writerCount(key); i++) {
        int writer = found.writer(key, i);
        writers[starts[key] + i] = (long) chains[writer] << 32 | writer;
      }
      Arrays.sort(writers, starts[key], starts[key + 1]);
      for (int place = starts[key + 1] - 1; place >= starts[key]; place--) {
        boolean last = place + 1 == starts[key + 1] || chain(place + 1) != chain(place);
        chainEnds[place] = last ? place + 1 : chainEnds[place + 1];
      }
    }
  }

  /** The index of the key's first writer. */
  int first(int key) {
    return starts[key];
  }

  /** The index after the key's last writer. */
  int end(int key) {
    return starts[key + 1];
  }

  int chain(int place) {
    return (int) (writers[place] >>> 32);
  }

  int writer(int place) {
    return (int) writers[place];
  }

  /** The index after the last writer of the same chain. */
  int chainEnd(int place) {
    return chainEnds[place];
  }

  /**
   * The index of the last writer in part of a chain that is not after a transaction of that chain;
   * -1 if there is none.
   */
  int lastWithin(int place, int chainEnd, int transaction) {
    long limit = ((writers[place] & CHAIN_BITS) | transaction) + 1;
    return writers[place] >= limit ? -1 : lowerBound(place + 1, chainEnd, limit) - 1;
  }

  /**
   * The index of the key's last writer in a chain that is not after a transaction of that chain; -1
   * if there is none.
   */
  int lastUpTo(int key, int chain, int transaction) {
    int place =
        lowerBound(starts[key], starts[key + 1], ((long) chain << 32 | transaction) + 1) - 1;
    return place >= starts[key] && chain(place) == chain ? place : -1;
  }

  private int lowerBound(int from, int end, long value) {
    int found = Arrays.binarySearch(writers, from, end, value);
    return found < 0 ? -1 - found : found;
  }
}
