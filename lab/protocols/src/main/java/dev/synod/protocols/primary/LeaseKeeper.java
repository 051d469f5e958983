package dev.synod.protocols.primary;

import dev.synod.core.protocol.JournalRecord;
import dev.synod.core.protocol.NodeId;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Renews the leader lease, or acquires a free one, like the agent beside a database. A holder that
 * cannot renew it in time stops to act as primary before the lease expires for others.
 */
final class LeaseKeeper implements Consensus.Listener {

  private static final int RENEWALS = 4;

  private final State state;
  private final Consensus consensus;

  /** Called with an epoch that this member may start as its primary. */
  private final LongConsumer taken;

  /** The last known lease, and the clock when it was first seen. */
  private @Nullable Lease seen;

  private long seenNanos;

  /** The lease that this member holds or held, and the clock at the request for it. */
  private @Nullable Lease held;

  private long heldNanos;

  /** The member to which the lease will be passed; null if there is none. */
  private @Nullable NodeId successor;

  /** Whether the next renewal forbids others to take over. */
  private boolean alone;

  /** Whether the store has confirmed such a renewal. */
  private boolean excludes;

  /** Whether this member may continue a lease from before its restart. */
  private boolean mayResume = true;

  LeaseKeeper(
      State state, long incarnation, Supplier<List<JournalRecord>> others, LongConsumer taken) {
    this.state = state;
    this.taken = taken;
    consensus = new Consensus(state, incarnation, others, this);
  }

  Consensus consensus() {
    return consensus;
  }

  void start(List<JournalRecord> journal) {
    seenNanos = state.nowNanos;
    ConsensusStore store = consensus.store();
    if (store != null) {
      store.start(state.nowNanos, journal);
    }
  }

  /** Whether no other member can hold a lease yet, in the current epoch. */
  boolean isValid() {
    return held != null
        && held.epoch() == state.epoch
        && state.nowNanos - heldNanos < state.config.reliedOnNanos();
  }

  /** Sets whether the next renewal forbids others to take over. */
  void exclude(boolean others) {
    alone = others;
  }

  /** Whether nobody else can take over, however long this member is away. */
  boolean excludesOthers() {
    return excludes && held != null && held.epoch() == state.epoch;
  }

  /** The epoch of the last known lease. */
  long epoch() {
    return seen == null ? 0 : seen.epoch();
  }

  /** Renews or acquires the lease if that is due. */
  void look() {
    Lease lease = consensus.look();
    if (lease != null && !lease.equals(seen)) {
      seen = lease;
      seenNanos = state.nowNanos;
    }
    if (consensus.isBusy()) {
      consensus.retry();
    } else if (successor != null) {
      pass(successor);
    } else if (state.role != Role.STANDBY) {
      renew();
    } else if (mayTake()) {
      take();
    }
  }

  private void renew() {
    Lease present = held;
    if (seen != null && present != null && isRenewalOf(present, seen)) {
      present = seen; // a renewal succeeded, but its answer was lost
    }
    if (present == null) {
      return;
    }
    boolean due = state.nowNanos - heldNanos >= state.config.reliedOnNanos() / RENEWALS;
    if (due || present.alone() != alone) {
      excludes &= alone;
      consensus.change(present, present.renewed(state.log.lastIndex(), alone));
    }
  }

  private static boolean isRenewalOf(Lease earlier, Lease later) {
    return later.epoch() == earlier.epoch()
        && later.holder().equals(earlier.holder())
        && later.renewal() > earlier.renewal();
  }

  /** Whether the lease is free, or offered to this member. */
  private boolean mayTake() {
    if (!state.config.eligible().contains(state.self)) {
      return false;
    }
    Lease lease = seen;
    if (lease == null) {
      return state.config.first().equals(state.self) || hasStoodStill();
    }
    if (lease.holder().equals(state.self) && (lease.isOffer() || mayResume)) {
      return true;
    }
    if (lease.alone() && !lease.holder().equals(state.self)) {
      return false;
    }
    long lag = lease.last() - state.log.lastIndex();
    return hasStoodStill() && (state.config.isStrict() || lag <= state.config.maximumLag());
  }

  private boolean hasStoodStill() {
    return state.nowNanos - seenNanos >= state.config.leaseNanos();
  }

  private void take() {
    long latest = Math.max(state.epoch, seen == null ? 0 : seen.epoch());
    long epoch = Epochs.next(latest, state.self);
    alone = seen != null && seen.alone();
    consensus.change(seen, new Lease(epoch, state.self, 0, state.log.lastIndex(), alone));
  }

  /** Passes the lease to another member. This one has stopped to act as primary. */
  void passTo(NodeId other) {
    successor = other;
    if (!consensus.isBusy()) {
      pass(other);
    }
  }

  private void pass(NodeId other) {
    successor = null;
    if (held != null) {
      consensus.change(held, held.passedTo(other));
    }
  }

  @Override
  public void changed(Lease to, boolean done, long begunNanos) {
    if (!done || !to.holder().equals(state.self)) {
      return;
    }
    held = to;
    heldNanos = begunNanos;
    excludes = to.alone();
    if (to.renewal() == 0) {
      mayResume = false;
      state.outbox.announce(new PrimaryMilestone.LeaseTaken(to.epoch()));
      taken.accept(to.epoch());
    }
  }
}
