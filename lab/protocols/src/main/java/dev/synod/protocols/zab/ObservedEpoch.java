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

  private @Nullable Transaction[] broadcast = new Transaction[64];
  private long count;

  ObservedEpoch(NodeId leader, long initial) {
    this.leader = leader;
    this.initial = initial;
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

  private int slot(long counter) {
    return (int) ((counter - 1) & (broadcast.length - 1));
  }

  /** Whether this transaction was broadcast. True for transactions that are forgotten. */
  boolean hasBroadcast(Transaction transaction) {
    long counter = Zxid.counter(transaction.zxid());
    if (counter < 1 || counter > count) {
      return false;
    }
    return counter <= count - broadcast.length || transaction.equals(broadcast[slot(counter)]);
  }
}
