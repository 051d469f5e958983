package dev.synod.protocols.zab;

import dev.synod.core.protocol.NodeId;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * What the invariants remember of an epoch: its leader, its initial history, and the broadcast
 * transactions.
 */
final class ObservedEpoch {

  private static final int WINDOW = 1 << 14;

  final NodeId leader;

  /** The last transaction of the initial history. */
  final long initial;

  private final long firstCounter;
  private @Nullable Transaction[] broadcast = new Transaction[64];
  private long count;

  ObservedEpoch(NodeId leader, long initial, long firstCounter) {
    this.leader = leader;
    this.initial = initial;
    this.firstCounter = firstCounter;
  }

  /** The number of broadcast transactions. */
  long count() {
    return count;
  }

  void broadcast(Transaction transaction) {
    count++;
    if (count > broadcast.length && broadcast.length < WINDOW) {
      broadcast = Arrays.copyOf(broadcast, 2 * broadcast.length);
    }
    broadcast[slot(count)] = transaction;
  }

  /** The position of a transaction in the epoch, from 1. */
  long position(Transaction transaction) {
    return Zxid.counter(transaction.zxid()) - firstCounter + 1;
  }

  private int slot(long position) {
    return (int) ((position - 1) & (broadcast.length - 1));
  }

  /** Whether this transaction was broadcast. True for transactions that are forgotten. */
  boolean hasBroadcast(Transaction transaction) {
    long position = position(transaction);
    if (position < 1 || position > count) {
      return false;
    }
    return position <= count - broadcast.length || transaction.equals(broadcast[slot(position)]);
  }
}
