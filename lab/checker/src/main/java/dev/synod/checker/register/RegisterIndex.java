package dev.synod.checker.register;

import dev.synod.checker.columns.Groups;

/**
 * The arrays of a register history.
 *
 * @param calls by session, the positions of the calls in the history; an index is an operation
 * @param session the session of each operation
 * @param key the key of each operation
 * @param writer the write that each read returned; {@link #WRITE} for writes
 * @param readers by write, the reads that returned it
 * @param chainOf the chain of each write
 * @param placeInChain the index of each write in {@code writes}
 * @param writes by chain, its writes
 * @param chains by key, its chains
 */
// Arrays for speed; they are neither compared nor changed.
@SuppressWarnings("ArrayRecordComponent")
record RegisterIndex(
    Groups calls,
    int[] session,
    int[] key,
    int[] writer,
    Groups readers,
    int[] chainOf,
    int[] placeInChain,
    Groups writes,
    Groups chains) {

  /** In place of a writer: the operation is a write itself. */
  static final int WRITE = -3;
}
