package dev.synod.protocols.primary;

import dev.synod.core.history.Value;
import dev.synod.core.protocol.NodeId;
import java.util.List;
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
    return new Value.Sequence(
        List.of(
            Value.of(epoch),
            Value.of(holder.number()),
            Value.of(renewal),
            Value.of(last),
            Value.of(alone ? 1 : 0)));
  }

  /** The lease for a value of the store; null if there is none. */
  static @Nullable Lease of(Value value) {
    return value instanceof Value.Sequence(List<Value> parts)
        ? new Lease(
            number(parts, 0),
            new NodeId((int) number(parts, 1)),
            number(parts, 2),
            number(parts, 3),
            number(parts, 4) == 1)
        : null;
  }

  private static long number(List<Value> parts, int at) {
    return parts.get(at) instanceof Value.Int(long number) ? number : 0;
  }

  Lease renewed(long lastIndex, boolean withoutStandbys) {
    return new Lease(epoch, holder, renewal + 1, lastIndex, withoutStandbys);
  }

  Lease passedTo(NodeId other) {
    return new Lease(epoch, other, renewal + 1, last, false);
  }

  /** Whether a former holder passed the lease on, and the new holder has not started its epoch. */
  boolean isOffer() {
    return !Epochs.isOf(epoch, holder);
  }
}
