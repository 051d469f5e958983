package dev.synod.partitioning.range;

import dev.synod.partitioning.key.Key;

/** Advice for a range, based on its measured load. */
public sealed interface Advice {

  /** The range that it is about. */
  int range();

  /**
   * Split a hot range.
   *
   * @param share the range's share of the total load
   * @param at the key at which to split
   * @param before the estimated part of the range's load before that key
   */
  record Split(int range, double share, Key at, double before) implements Advice {}

  /**
   * Merge a cold range with the next one.
   *
   * @param share the share of the total load of both
   */
  record Merge(int range, double share) implements Advice {}

  /**
   * No split helps, since one key causes the load. Cache it, or write it under several keys.
   *
   * @param share the range's share of the total load
   * @param key the key
   * @param ofRange the part of the range's load that is the key's, as far as the sample tells
   */
  record HotKey(int range, double share, Key key, double ofRange) implements Advice {}
}
