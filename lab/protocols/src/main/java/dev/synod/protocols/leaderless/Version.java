package dev.synod.protocols.leaderless;

import dev.synod.core.history.Value;
import dev.synod.partitioning.hash.XxHash64;
import dev.synod.time.causality.Order;
import dev.synod.time.dotted.DottedValue;
import dev.synod.time.dotted.DottedVersionVectorSet;
import dev.synod.time.vector.Dot;
import java.util.List;

/**
 * The merged writes of a key. Merging is commutative, so replicas that have received the same
 * writes have the same version.
 */
sealed interface Version {

  /** Whether this version contains everything of the other one. */
  boolean covers(Version other);

  /** The merged version. */
  Version merge(Version other);

  /** The value for reads; {@link Value#NIL} if nothing was written, or the key was deleted. */
  Value value();

  /** A hash. Equal versions have equal digests. */
  long digest();

  /** The write with the greatest timestamp. All others are forgotten. */
  record Stamped(Timestamp timestamp, Value value) implements Version {

    /** The version of a key that was never written. */
    static final Stamped NONE = new Stamped(Timestamp.NONE, Value.NIL);

    @Override
    public boolean covers(Version other) {
      return other instanceof Stamped that && timestamp.compareTo(that.timestamp) >= 0;
    }

    @Override
    public Version merge(Version other) {
      return covers(other) ? this : other;
    }

    @Override
    public long digest() {
      return XxHash64.hash(
          timestamp.clock(), XxHash64.hash(timestamp.node(), timestamp.incarnation()));
    }
  }

  /** All writes that no later writer had read. */
  record Siblings(DottedVersionVectorSet<Value> set) implements Version {

    /** The version of a key that was never written. */
    static final Siblings NONE = new Siblings(DottedVersionVectorSet.empty());

    @Override
    public boolean covers(Version other) {
      if (!(other instanceof Siblings that)) {
        return false;
      }
      Order order = set.compare(that.set);
      return order == Order.EQUAL || order == Order.AFTER;
    }

    @Override
    public Version merge(Version other) {
      return other instanceof Siblings that ? new Siblings(set.sync(that.set)) : this;
    }

    /**
     * The siblings, in an order that is the same at all replicas; a deletion only if there are no
     * others.
     */
    @Override
    public Value value() {
      List<Value> values =
          set.values().stream().filter(value -> !value.equals(Value.NIL)).distinct().toList();
      return switch (values.size()) {
        case 0 -> Value.NIL;
        case 1 -> values.getFirst();
        default -> new Value.Sequence(values);
      };
    }

    @Override
    public long digest() {
      long digest = 0;
      for (Dot last : set.context().lastEvents()) {
        digest = digest(last, digest);
      }
      for (DottedValue<Value> sibling : set.siblings()) {
        digest = digest(sibling.dot(), digest);
      }
      return digest;
    }

    private static long digest(Dot event, long before) {
      return XxHash64.hash(event.counter(), XxHash64.hash(event.node(), before));
    }
  }
}
