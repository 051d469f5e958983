package dev.synod.protocols.zab;

import dev.synod.protocols.store.StoreComparison;

/**
 * What the invariants remember of the order of deliveries, and what the store should contain after
 * each. Covers the last {@value #WINDOW} transactions.
 */
final class DeliveryOrder {

  private static final int WINDOW = StoreComparison.WINDOW;

  private final Transaction[] delivered = new Transaction[WINDOW];
  private final long[] epochs = new long[WINDOW];
  private final StoreComparison stores;
  private long size;

  DeliveryOrder(ZabConfig config) {
    stores = new StoreComparison(config.sessions());
  }

  private static int slot(long place) {
    return (int) (place & (WINDOW - 1));
  }

  /** The number of delivered transactions, which is also the last position. */
  long size() {
    return size;
  }

  /** The first remembered position. */
  long first() {
    return Math.max(1, size - WINDOW + 1);
  }

  /** The transaction at a remembered position. */
  Transaction at(long place) {
    return delivered[slot(place)];
  }

  /** The epoch of the first peer that delivered the transaction at a remembered position. */
  long epochAt(long place) {
    return epochs[slot(place)];
  }

  /** The last position whose transaction is not after this one. */
  long placeOf(long zxid) {
    long low = first() - 1;
    long high = size;
    while (low < high) {
      long middle = (low + high + 1) >>> 1;
      if (at(middle).zxid() <= zxid) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }

  /** A peer is the first to deliver the next transaction. */
  void add(Transaction transaction, long epoch) {
    int slot = slot(++size);
    delivered[slot] = transaction;
    epochs[slot] = epoch;
    stores.apply(size, transaction.zxid(), transaction.command());
  }

  StoreComparison stores() {
    return stores;
  }
}
