package dev.synod.protocols.zab;

import dev.synod.core.protocol.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** The follower's part of a peer (DSN 2011, section 4; Medeiros 2012, algorithms 1 to 3). */
final class ZabFollower {

  private final PeerState state;
  private final Delivery delivery;

  /** Transactions that arrived before their predecessors. */
  private final TreeMap<Long, Transaction> early = new TreeMap<>();

  private NodeId leader;

  /** Whether the history contains the initial history of the last accepted epoch. */
  private boolean hasInitialHistory;

  private long heardNanos;

  ZabFollower(PeerState state, Delivery delivery) {
    this.state = state;
    this.delivery = delivery;
    leader = state.self;
  }

  /** Connects to the elected leader. */
  void begin(NodeId elected) {
    leader = elected;
    state.leader = elected;
    discover();
    tick();
  }

  private void discover() {
    state.phase = Phase.DISCOVERY;
    hasInitialHistory = false;
    early.clear();
    heardNanos = state.nowNanos;
  }

  /**
   * Repeats messages that may be lost. In the broadcast phase the leader does that, and only its
   * silence counts.
   *
   * @return whether the leader may be alive
   */
  boolean tick() {
    long silenceNanos = state.nowNanos - heardNanos;
    long patienceNanos =
        state.serves() ? state.config.electionNanos() : state.config.synchronizationNanos();
    if (silenceNanos >= patienceNanos) {
      return false;
    }
    if (state.phase == Phase.DISCOVERY) {
      state.outbox.send(leader, new ZabMessage.FollowerInfo(state.acceptedEpoch()));
    } else if (state.phase == Phase.SYNCHRONIZATION) {
      acknowledge();
    }
    long next = state.serves() ? patienceNanos - silenceNanos : state.config.heartbeatNanos();
    state.outbox.setTimer(ZabTimer.TICK, next);
    return true;
  }

  private void acknowledge() {
    long epoch = state.acceptedEpoch();
    long last = state.history.last();
    state.outbox.send(
        leader,
        hasInitialHistory
            ? new ZabMessage.Ack(epoch, last)
            : new ZabMessage.AckEpoch(
                epoch, state.currentEpoch(), last, state.isPledgedTo(leader)));
  }

  /** Whether the message belongs to the epoch in which this peer follows its sender. */
  private boolean follows(NodeId from, long epoch) {
    return from.equals(leader) && state.phase != Phase.DISCOVERY && epoch == state.acceptedEpoch();
  }

  /** Accepts an epoch, unless the peer has accepted a later one. */
  void newEpoch(NodeId from, long epoch) {
    if (!from.equals(leader) || epoch < state.acceptedEpoch() || follows(from, epoch)) {
      return;
    }
    if (epoch > state.acceptedEpoch()) {
      state.accept(epoch, from);
      state.outbox.announce(new ZabMilestone.EpochAccepted(epoch));
    }
    discover();
    state.phase = Phase.SYNCHRONIZATION;
    acknowledge();
  }

  /** Makes the history equal to the leader's, and enters the epoch. */
  void newLeader(NodeId from, ZabMessage.NewLeader message) {
    if (!follows(from, message.epoch())) {
      return;
    }
    if (state.currentEpoch() == message.epoch()) {
      extend(message.difference());
    } else if (!adopt(message.epoch(), message.difference())) {
      return;
    }
    hasInitialHistory = true;
    acknowledge();
  }

  /**
   * Appends the missing transactions. The history already contains the initial history of the
   * epoch, so nothing may be removed.
   */
  private void extend(Difference difference) {
    if (difference instanceof Difference.Snap snap
        && snap.snapshot().zxid() > state.history.last()) {
      delivery.install(state.currentEpoch(), snap);
    } else {
      add(difference.transactions());
    }
  }

  /** Returns false if the message refers to a history that this peer had before a restart. */
  private boolean adopt(long epoch, Difference difference) {
    switch (difference) {
      case Difference.Diff(long last, List<Transaction> transactions) -> {
        if (last != state.history.last()) {
          return false;
        }
        state.adopt(epoch, last, transactions);
      }
      case Difference.Trunc(long last, List<Transaction> transactions) -> {
        if (last != state.history.lastNotAfter(last)) {
          return false;
        }
        state.adopt(epoch, last, transactions);
        state.outbox.announce(new ZabMilestone.Truncated(last));
      }
      case Difference.Snap snap -> delivery.install(epoch, snap);
    }
    state.outbox.announce(new ZabMilestone.Synchronized(epoch));
    return true;
  }

  void upToDate(NodeId from, ZabMessage.UpToDate message) {
    if (follows(from, message.epoch()) && hasInitialHistory) {
      serve(message.committed());
    }
  }

  private void serve(long committed) {
    heardNanos = state.nowNanos;
    state.phase = Phase.BROADCAST;
    delivery.commit(committed);
  }

  void propose(NodeId from, ZabMessage.Propose message) {
    if (follows(from, message.epoch()) && hasInitialHistory) {
      add(message.transactions());
      state.outbox.send(leader, new ZabMessage.Ack(message.epoch(), state.history.last()));
      if (state.serves()) {
        delivery.advance();
      }
    }
  }

  /** Appends the transactions after the last one, and keeps those that arrived too early. */
  private void add(List<Transaction> transactions) {
    long epoch = state.currentEpoch();
    long firstCounter = state.config.firstCounter();
    boolean next =
        transactions.size() == 1
            && transactions.getFirst().zxid()
                == Zxid.next(epoch, state.history.last(), firstCounter);
    if (next && early.isEmpty()) {
      state.history.append(transactions);
      return;
    }
    for (Transaction transaction : transactions) {
      early.put(transaction.zxid(), transaction);
    }
    List<Transaction> following = new ArrayList<>();
    long last = state.history.last();
    while (!early.isEmpty() && early.firstKey() <= Zxid.next(epoch, last, firstCounter)) {
      Transaction first = early.pollFirstEntry().getValue();
      if (first.zxid() > last) {
        following.add(first);
        last = first.zxid();
      }
    }
    state.history.append(following);
    while (early.size() > state.config.outstandingTransactions()) {
      early.pollLastEntry();
    }
  }

  void commit(NodeId from, ZabMessage.Commit message) {
    if (follows(from, message.epoch()) && state.serves()) {
      delivery.commit(message.zxid());
    }
  }

  /** A ping also replaces a lost UpToDate, Commit or Ack. */
  void ping(NodeId from, ZabMessage.Ping message) {
    if (!follows(from, message.epoch()) || !hasInitialHistory) {
      return;
    }
    serve(message.committed());
    long last = state.history.last();
    state.outbox.send(from, new ZabMessage.Pong(message.epoch(), message.round(), last));
    if (last > message.committed()) {
      state.outbox.send(from, new ZabMessage.Ack(message.epoch(), last));
    }
  }
}
