package dev.synod.protocols.primary;

import dev.synod.core.history.Value;
import dev.synod.core.protocol.NodeId;
import dev.synod.protocols.store.NumberValues;
import org.jspecify.annotations.Nullable;

/**
 * The lease in the consensus store. It changes with each renewal: if a member sees it unchanged for
 * the duration of a lease, the lease has expired. No clocks are compared.
 *
 * @param epoch of the holder
 * @param holder who may be primary
 * @param renewal counts from 0 in each epoch
 * @param last the last entry of the holder's log at the renewal
 * @param alone whether nobody else may take over, since the holder goes on without standbys
 */
record Lease(long epoch, NodeId holder, long renewal, long last, boolean alone) {

  Value value() {
    return NumberValues.value(epoch, holder.number(), renewal, last, alone ? 1 : 0);
  }

  /** The lease for a value of the store; null if there is none. */
  static @Nullable Lease of(Value value) {
    long[] parts = NumberValues.of(value);
    return parts.length == 0
        ? null
        : new Lease(parts[0], new NodeId((int) parts[1]), parts[2], parts[3], parts[4] == 1);
  }

  Lease renewed(long lastIndex, boolean withoutStandbys) {
    return new Lease(epoch, holder, renewal + 1, lastIndex, withoutStandbys);
  }

  /**
   * Keeps {@link #alone}, because members other than the successor may lack acknowledged writes.
   */
  Lease passedTo(NodeId other) {
    return new Lease(epoch, other, renewal + 1, last, alone);
  }

  /** Whether a former holder passed the lease on, and the new holder has not started its epoch. */
  boolean isOffer() {
    return !Epochs.isOf(epoch, holder);
  }
}
