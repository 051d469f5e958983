package dev.synod.protocols.paxos;

import dev.synod.core.protocol.JournalRecord;
import dev.synod.core.protocol.Response;
import dev.synod.protocols.store.Store;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * Applies chosen values to the store, answers the clients that wait for them, and takes snapshots.
 */
final class Learner {

  /** A client that waits for a slot that this node proposed. */
  private record Pending(long slot, long ticket) {}

  private static final long NO_WRITE = Long.MAX_VALUE;

  private final PaxosState state;
  private final ArrayDeque<Pending> pending = new ArrayDeque<>();
  private PaxosSnapshot snapshot;
  private Store store;
  private long applied;

  /** The slot of the last snapshot on disk, and the write of a snapshot that is not durable yet. */
  private long stable;

  private long snapshotWrite = NO_WRITE;

  Learner(PaxosState state, PaxosSnapshot snapshot) {
    this.state = state;
    this.snapshot = snapshot;
    store = state.config.sessions().restore(snapshot.store());
    applied = snapshot.slot();
    stable = applied;
  }

  long applied() {
    return applied;
  }

  Store store() {
    return store;
  }

  PaxosSnapshot snapshot() {
    return snapshot;
  }

  /** The last slot that this node knows durably, without help of others. */
  long stable() {
    return stable;
  }

  void flushed(long writes) {
    if (writes >= snapshotWrite) {
      snapshotWrite = NO_WRITE;
      stable = snapshot.slot();
    }
  }

  /** Answers the client when the slot is applied. */
  void await(long slot, long ticket) {
    pending.add(new Pending(slot, ticket));
  }

  /** Forgets the waiting clients. Their values may or may not be chosen. */
  void abandon() {
    pending.clear();
  }

  /**
   * Applies all values that are known to be chosen. Compacts the log first, so that the values of
   * this step stay visible to the invariants.
   */
  void applyChosen() {
    if (applied - snapshot.slot() >= state.config.compaction().every()) {
      takeSnapshot();
      state.log.compactTo(applied - state.config.compaction().retained());
    }
    while (applied < state.chosen) {
      Proposal proposal = state.log.at(++applied);
      if (proposal == null) {
        throw new IllegalStateException("slot " + applied + " is chosen, and not in the log");
      }
      switch (proposal.value()) {
        case Proposal.Apply(var command) -> answer(store.apply(applied, command));
        case Proposal.Configure(SlotConfiguration next) ->
            state.configurations.add(applied + state.config.windowSlots(), next);
        case Proposal.Noop() -> {}
      }
      if (state.configurations.changesAt(applied + 1)) {
        // With this snapshot on disk, the new voters do not depend on the old ones.
        takeSnapshot();
      }
    }
  }

  private void answer(Response response) {
    Pending first = pending.peekFirst();
    if (first != null && first.slot == applied) {
      pending.removeFirst();
      state.outbox.reply(first.ticket, response);
    }
  }

  private void takeSnapshot() {
    snapshot = new PaxosSnapshot(applied, state.configurations.since(applied), store.snapshot());
    state.configurations.compactTo(applied);
    checkpoint();
    state.outbox.announce(new PaxosMilestone.SnapshotTaken(applied));
  }

  /** Replaces the state by a newer snapshot. Accepted proposals after it stay. */
  void install(PaxosSnapshot newer) {
    snapshot = newer;
    store = state.config.sessions().restore(newer.store());
    applied = newer.slot();
    state.chosen = newer.slot();
    state.configurations = new ConfigurationSchedule(newer.configurations());
    state.log.compactTo(newer.slot());
    checkpoint();
    state.outbox.announce(new PaxosMilestone.SnapshotInstalled(applied));
  }

  private void checkpoint() {
    List<JournalRecord> records = new ArrayList<>(4);
    records.add(new PaxosRecord.Snapshot(snapshot));
    records.add(new PaxosRecord.Tried(state.tried()));
    records.add(new PaxosRecord.Promised(state.promised()));
    List<Proposal> rest = state.log.after(snapshot.slot());
    if (!rest.isEmpty()) {
      records.add(new PaxosRecord.Accepted(rest, state.chosen));
    }
    state.outbox.checkpoint(records);
    snapshotWrite = state.outbox.writes();
  }
}
