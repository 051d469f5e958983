package dev.synod.protocols.zab;

import dev.synod.core.protocol.Outbox;
import java.util.ArrayList;
import java.util.List;

/**
 * The accepted transactions of a peer in the order of their zxids: those after a base, in memory.
 * Changes are written to the journal in the same step.
 */
final class History {

  private final Outbox outbox;
  private final List<Transaction> transactions = new ArrayList<>();
  private long base;
  private long truncations;
  private long truncatedAfter;

  /** The history after a snapshot, from the journal. */
  History(Outbox outbox, long base, List<Transaction> after) {
    this.outbox = outbox;
    this.base = base;
    after.forEach(this::add);
  }

  /** The last compacted transaction. */
  long base() {
    return base;
  }

  /** The last transaction. */
  long last() {
    return transactions.isEmpty() ? base : transactions.getLast().zxid();
  }

  /** The last transaction that is not after this one; unknown if it is before the base. */
  long lastNotAfter(long zxid) {
    if (zxid < base) {
      return Zxid.UNKNOWN;
    }
    int count = countUpTo(zxid);
    return count == 0 ? base : transactions.get(count - 1).zxid();
  }

  /** The number of transactions in memory that are not after this one. */
  private int countUpTo(long zxid) {
    if (zxid >= last()) {
      return transactions.size();
    }
    int low = 0;
    int high = transactions.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (transactions.get(middle).zxid() <= zxid) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /**
   * The transactions after this one. It is not before the base.
   *
   * @param most the maximum number
   */
  List<Transaction> after(long zxid, int most) {
    int first = countUpTo(zxid);
    int count = Math.min(most, transactions.size() - first);
    return count <= 0 ? List.of() : List.copyOf(transactions.subList(first, first + count));
  }

  /** The successor of a transaction that is in the history and not the last. */
  Transaction next(long zxid) {
    return transactions.get(countUpTo(zxid));
  }

  /** Appends transactions after the last one. */
  void append(List<Transaction> further) {
    if (!further.isEmpty()) {
      further.forEach(this::add);
      outbox.append(new ZabRecord.Appended(further));
    }
  }

  private void add(Transaction transaction) {
    if (transaction.zxid() <= last()) {
      throw new IllegalStateException(transaction + " does not follow " + Zxid.text(last()));
    }
    transactions.add(transaction);
  }

  /** Replaces everything after a transaction by the rest of a leader's initial history. */
  void adopt(long epoch, long last, List<Transaction> further) {
    int kept = countUpTo(last);
    if (kept < transactions.size()) {
      transactions.subList(kept, transactions.size()).clear();
      truncations++;
      truncatedAfter = last;
    }
    further.forEach(this::add);
    outbox.append(new ZabRecord.Adopted(epoch, last, further));
  }

  /** Removes transactions up to this one from memory, except the last {@code retained}. */
  void compact(long zxid, int retained) {
    int dropped = countUpTo(zxid) - retained;
    if (dropped > 0) {
      base = transactions.get(dropped - 1).zxid();
      transactions.subList(0, dropped).clear();
    }
  }

  /** Replaces the history by what follows a snapshot. A checkpoint replaces the journal. */
  void replaceBy(ZabSnapshot snapshot, List<Transaction> after) {
    transactions.clear();
    base = snapshot.zxid();
    truncations++;
    truncatedAfter = base;
    after.forEach(this::add);
  }

  /** The number of truncations, for invariants. */
  long truncations() {
    return truncations;
  }

  /** The last transaction that the latest truncation kept, for invariants. */
  long truncatedAfter() {
    return truncatedAfter;
  }
}
