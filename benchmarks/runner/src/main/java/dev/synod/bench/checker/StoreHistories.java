package dev.synod.bench.checker;

import dev.synod.checker.isolation.TransactionHistory;
import dev.synod.checker.isolation.TransactionHistoryBuilder;
import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * Histories of a store with snapshots: transactions of many sessions overlap, each reads from the
 * snapshot of its beginning, and commits unless another has committed a write of one of its keys
 * since. With serial execution, a transaction takes its snapshot when it commits.
 */
final class StoreHistories {

  private final SplittableRandom random;
  private final int sessions;
  private final int operations;
  private final int readPercent;
  private final boolean lists;
  private final boolean serial;
  private final int activeKeys;
  private final int writesPerKey;
  private long operationsSoFar = 1;

  /**
   * @param operations the operations of a transaction
   * @param activeKeys the keys in use at a time
   * @param writesPerKey after how many writes a key is replaced by a fresh one
   */
  StoreHistories(
      long seed,
      int sessions,
      int operations,
      int readPercent,
      boolean lists,
      boolean serial,
      int activeKeys,
      int writesPerKey) {
    this.random = new SplittableRandom(seed);
    this.sessions = sessions;
    this.operations = operations;
    this.readPercent = readPercent;
    this.lists = lists;
    this.serial = serial;
    this.activeKeys = activeKeys;
    this.writesPerKey = writesPerKey;
  }

  /** What one key holds: its versions, and when each was committed. */
  private static final class Key {
    private final int number;
    private long[] values = new long[4];
    private long[] instants = new long[4];
    private int versions;

    Key(int number) {
      this.number = number;
    }

    void write(long value, long instant) {
      if (versions == values.length) {
        values = Arrays.copyOf(values, 2 * versions);
        instants = Arrays.copyOf(instants, 2 * versions);
      }
      values[versions] = value;
      instants[versions++] = instant;
    }

    int versionsAt(long instant) {
      int count = versions;
      while (count > 0 && instants[count - 1] > instant) {
        count--;
      }
      return count;
    }
  }

  /** A transaction at work. */
  private static final class Open {
    private long begun;
    private final Key[] keys;
    private final boolean[] writes;

    Open(int operations) {
      keys = new Key[operations];
      writes = new boolean[operations];
    }
  }

  /** A history with this many transactions that committed, and those that were aborted. */
  TransactionHistory generate(int transactions) {
    TransactionHistoryBuilder builder = TransactionHistory.builder();
    Key[] keys = new Key[activeKeys];
    int created = 0;
    for (int i = 0; i < activeKeys; i++) {
      keys[i] = new Key(builder.key(created++));
    }
    Open[] open = new Open[sessions];
    boolean[] busy = new boolean[sessions];
    long now = 0;
    int committed = 0;
    while (committed < transactions) {
      int session = random.nextInt(sessions);
      now++;
      if (!busy[session]) {
        open[session] = begin(keys, now);
        busy[session] = true;
      } else {
        committed += end(builder, session, open[session], now) ? 1 : 0;
        busy[session] = false;
        int index = random.nextInt(activeKeys);
        if (keys[index].versions >= writesPerKey) {
          keys[index] = new Key(builder.key(created++));
        }
      }
    }
    return builder.build();
  }

  private Open begin(Key[] keys, long now) {
    Open open = new Open(operations);
    open.begun = now;
    for (int i = 0; i < operations; i++) {
      open.keys[i] = keys[random.nextInt(keys.length)];
      open.writes[i] = random.nextInt(100) >= readPercent;
    }
    return open;
  }

  /** Ends a transaction; the value that an operation writes is its number. Whether it commits. */
  private boolean end(TransactionHistoryBuilder builder, int session, Open open, long now) {
    long snapshot = serial ? now : open.begun;
    boolean conflict = false;
    builder.begin(session, open.begun);
    for (int i = 0; i < operations; i++) {
      Key key = open.keys[i];
      if (!open.writes[i]) {
        read(builder, open, i, snapshot);
      } else if (lists) {
        builder.append(key.number, operationsSoFar + i);
      } else {
        builder.write(key.number, operationsSoFar + i);
      }
      conflict |= open.writes[i] && key.versionsAt(snapshot) < key.versions;
    }
    for (int i = 0; i < operations && !conflict; i++) {
      if (open.writes[i]) {
        open.keys[i].write(operationsSoFar + i, now);
      }
    }
    operationsSoFar += operations;
    if (conflict) {
      builder.abort();
    } else {
      builder.commit(now);
    }
    return !conflict;
  }

  /** What the snapshot holds, and what the transaction itself wrote before. */
  private void read(TransactionHistoryBuilder builder, Open open, int index, long snapshot) {
    Key key = open.keys[index];
    int length = key.versionsAt(snapshot);
    long[] list = Arrays.copyOf(key.values, length + index);
    for (int i = 0; i < index; i++) {
      if (open.writes[i] && open.keys[i] == key) {
        list[length++] = operationsSoFar + i;
      }
    }
    if (lists) {
      builder.readList(key.number, list, length);
    } else if (length == 0) {
      builder.readNothing(key.number);
    } else {
      builder.read(key.number, list[length - 1]);
    }
  }
}
