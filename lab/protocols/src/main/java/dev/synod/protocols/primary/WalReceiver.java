package dev.synod.protocols.primary;

import dev.synod.core.protocol.NodeId;
import java.util.List;
import java.util.TreeMap;

/** The standby's side of replication. The primary's epoch is the current one. */
final class WalReceiver {

  private static final long UNKNOWN = -1;
  private static final int MOST_EARLY = 1_000;

  private final State state;

  /**
   * The standby's log equals the primary's up to this entry; {@link #UNKNOWN} if that is not known
   * yet.
   */
  private long matched = UNKNOWN;

  /** The last entry on the standby's disk. */
  private long durable;

  /** The last entry that the primary allows to be read. */
  private long visible;

  /** The reading of the standby's clock that belongs to {@link #visible}. */
  private long visibleNanos = Standby.NEVER;

  /** Entries that arrived before their predecessors, by the index before the first. */
  private final TreeMap<Long, PrimaryMessage.Stream> early = new TreeMap<>();

  private long connectedNanos = Standby.NEVER;

  /** The store has everything that was acknowledged before this reading of the standby's clock. */
  private long freshNanos = Standby.NEVER;

  WalReceiver(State state) {
    this.state = state;
  }

  /** Prepares for another primary, whose log may differ. */
  void begin() {
    matched = UNKNOWN;
    early.clear();
    durable = 0;
    visible = 0;
    visibleNanos = Standby.NEVER;
    connectedNanos = Standby.NEVER;
    freshNanos = Standby.NEVER;
  }

  void stream(NodeId from, PrimaryMessage.Stream message) {
    long previous = message.previousIndex();
    if (previous > matched && !fits(previous, message.previousEpoch())) {
      if (matched == UNKNOWN || message.entries().isEmpty()) {
        connect(from);
      } else if (early.size() < MOST_EARLY) {
        early.put(previous, message);
      }
      return;
    }
    take(message);
    while (!early.isEmpty() && early.firstKey() <= matched) {
      take(early.pollFirstEntry().getValue());
    }
    acknowledge(from);
  }

  /** Adds entries after one that both logs have. */
  private void take(PrimaryMessage.Stream message) {
    write(message.previousIndex(), message.entries());
    matched = Math.max(matched, message.previousIndex() + message.entries().size());
    visible = Math.max(visible, message.visible());
    visibleNanos = Math.max(visibleNanos, message.echoNanos());
    replay();
  }

  /** Whether the entry is in the log, and entries after it can still be removed. */
  private boolean fits(long index, long epoch) {
    return index >= state.replay.backup().index() && state.log.epochAt(index) == epoch;
  }

  /** Sends the history of the standby's log, so that the primary finds the fork. */
  private void connect(NodeId primary) {
    if (connectedNanos == Standby.NEVER
        || state.nowNanos - connectedNanos >= state.config.tuning().loopNanos()) {
      connectedNanos = state.nowNanos;
      TimelineHistory history = state.log.historyFrom(state.replay.backup().index());
      state.outbox.send(primary, new PrimaryMessage.Connect(state.epoch, history));
    }
  }

  /** Appends missing entries, after removing those that the primary does not have. */
  private void write(long previous, List<Entry> entries) {
    int count = entries.size();
    for (int i = Math.clamp(matched - previous, 0, count); i < count; i++) {
      Entry entry = entries.get(i);
      if (state.log.epochAt(entry.index()) != entry.epoch()) {
        rewindTo(entry.index() - 1);
        state.log.append(entries.subList(i, count));
        return;
      }
    }
  }

  private void rewindTo(long index) {
    long surplus = state.log.lastIndex() - index;
    if (surplus > 0) {
      state.replay.rewindTo(index);
      state.outbox.announce(new PrimaryMilestone.Rewound(index + 1, surplus));
    }
  }

  /** Entries up to this one are on disk, so they may become readable. */
  void flushed(long index) {
    durable = Math.max(durable, index);
    replay();
  }

  private void replay() {
    state.replay.upTo(Math.min(visible, durable), (index, response) -> {});
    if (visible <= state.replay.applied()) {
      freshNanos = Math.max(freshNanos, visibleNanos);
    }
  }

  private void acknowledge(NodeId primary) {
    PrimaryMessage.Flushed flushed =
        new PrimaryMessage.Flushed(state.epoch, matched, state.nowNanos);
    state.outbox.send(primary, flushed);
    if (matched > durable) {
      state.outbox.send(state.self, flushed);
    }
  }

  void restore(NodeId from, BaseBackup backup) {
    if (backup.index() > matched) {
      if (!fits(backup.index(), backup.epoch())) {
        state.replay.restore(backup);
        state.outbox.announce(new PrimaryMilestone.Restored(backup.index()));
      }
      matched = backup.index();
    }
    acknowledge(from);
  }

  /** Whether the store has everything that was acknowledged before this span. */
  boolean isFresh(long maximumAgeNanos) {
    return freshNanos != Standby.NEVER && state.nowNanos - freshNanos <= maximumAgeNanos;
  }
}
