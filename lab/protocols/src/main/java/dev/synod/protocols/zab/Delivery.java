package dev.synod.protocols.zab;

import dev.synod.core.protocol.JournalRecord;
import dev.synod.core.protocol.Response;
import dev.synod.protocols.store.Store;
import java.util.ArrayList;
import java.util.List;

/** Delivers committed transactions to the store, and compacts the history. */
final class Delivery {

  /** Receives each delivered transaction with its result. */
  interface Listener {
    void delivered(RequestOrigin caller, Response response);
  }

  private final PeerState state;
  private Listener listener = (caller, response) -> {};
  private ZabSnapshot snapshot;
  private Store store;
  private long committed;
  private long delivered;
  private int sinceSnapshot;

  Delivery(PeerState state, ZabSnapshot snapshot) {
    this.state = state;
    this.snapshot = snapshot;
    store = state.config.sessions().restore(snapshot.store());
    delivered = snapshot.zxid();
  }

  /** Sets the listener. */
  void tell(Listener told) {
    listener = told;
  }

  /** The last delivered transaction. */
  long delivered() {
    return delivered;
  }

  Store store() {
    return store;
  }

  /** The latest snapshot, which a leader sends to others. */
  ZabSnapshot snapshot() {
    return snapshot;
  }

  /**
   * Delivers all transactions up to this one. Those that are not in the history yet are delivered
   * when they arrive.
   */
  void commit(long zxid) {
    committed = Math.max(committed, zxid);
    advance();
  }

  /**
   * Delivers what is possible now. Compacts the history first, so that the transactions of this
   * step stay visible to the invariants.
   */
  void advance() {
    long until = Math.min(committed, state.history.last());
    if (delivered >= until) {
      return;
    }
    if (sinceSnapshot >= state.config.compaction().every()) {
      compact();
    }
    while (delivered < until) {
      Transaction transaction = state.history.next(delivered);
      delivered = transaction.zxid();
      sinceSnapshot++;
      listener.delivered(transaction.caller(), store.apply(delivered, transaction.command()));
    }
  }

  private void compact() {
    snapshot = new ZabSnapshot(delivered, store.snapshot());
    sinceSnapshot = 0;
    state.history.compact(delivered, state.config.compaction().retained());
    checkpoint();
    state.outbox.announce(new ZabMilestone.SnapshotTaken(delivered));
  }

  /** Replaces the store and the history by those of the epoch's leader. */
  void install(long epoch, Difference.Snap leader) {
    snapshot = leader.snapshot();
    store = state.config.sessions().restore(snapshot.store());
    delivered = snapshot.zxid();
    sinceSnapshot = 0;
    state.history.replaceBy(snapshot, leader.transactions());
    state.enterByCheckpoint(epoch);
    checkpoint();
    state.outbox.announce(new ZabMilestone.SnapshotInstalled(delivered));
  }

  private void checkpoint() {
    List<JournalRecord> records = new ArrayList<>(5);
    records.add(new ZabRecord.Snapshot(snapshot));
    records.add(new ZabRecord.Incarnation(state.incarnation));
    records.add(new ZabRecord.AcceptedEpoch(state.acceptedEpoch(), state.acceptedLeader()));
    records.add(new ZabRecord.CurrentEpoch(state.currentEpoch()));
    List<Transaction> rest = state.history.after(snapshot.zxid(), Integer.MAX_VALUE);
    if (!rest.isEmpty()) {
      records.add(new ZabRecord.Appended(rest));
    }
    state.outbox.checkpoint(records);
  }
}
