package dev.synod.checker.register;

/**
 * The arrays of a register history. A list of lists is one array of all items, and one with the
 * start of each list and the end of the last.
 *
 * @param first the first operation of each session, and the number of operations
 * @param call the position of each operation's call in the history
 * @param session the session of each operation
 * @param key the key of each operation
 * @param writer the write that each read returned; {@link #WRITE} for writes
 * @param readersOf the start of each operation's readers in {@code readers}
 * @param chainOf the chain of each write
 * @param placeInChain the position of each write in {@code writes}
 * @param writesOf the start of each chain's writes in {@code writes}
 * @param chainsOfKey the start of each key's chains in {@code chains}
 */
// Arrays for speed; they are neither compared nor changed.
@SuppressWarnings("ArrayRecordComponent")
record RegisterIndex(
    int[] first,
    int[] call,
    int[] session,
    int[] key,
    int[] writer,
    int[] readersOf,
    int[] readers,
    int[] chainOf,
    int[] placeInChain,
    int[] writesOf,
    int[] writes,
    int[] chainsOfKey,
    int[] chains) {

  /** In place of a writer: the operation is a write itself. */
  static final int WRITE = -3;
}
