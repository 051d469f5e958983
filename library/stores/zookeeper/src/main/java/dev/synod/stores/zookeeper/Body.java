package dev.synod.stores.zookeeper;

import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.Mutation;
import dev.synod.patterns.store.Nonce;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.Stored;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The content of an entry's znode: a change, which together with the stamp of the leader gives the
 * entry. It contains no time of a client's clock.
 *
 * <p>A change by the owner of a lease may be conditional on that lease. It then contains the
 * replaced entry. A reader sees from the stamp whether the write came before the end of the lease;
 * if not, the replaced entry still counts.
 *
 * @param change what the operation does
 * @param last the previous entry, for a renewal or a conditional change
 * @param conditional whether the change holds only if its stamp is before the end of the last lease
 */
record Body(Change change, @Nullable Stored last, boolean conditional) {

  /** The change that an operation makes. It has only durations, no instants. */
  sealed interface Change {}

  /** A new value, and a lease that starts with the write. */
  record Put(Nonce nonce, long leaseMicros, long retentionMicros, Bytes value) implements Change {}

  /** A tombstone. */
  record Release(Nonce nonce, long retentionMicros) implements Change {}

  /** A renewal of the last entry: it is held for this time from the write on, if that is longer. */
  record Renew(long leaseMicros) implements Change {}

  Body {
    if (last == null && (conditional || change instanceof Renew)) {
      throw new IllegalArgumentException("a change of an entry without the entry");
    }
  }

  /** The body that applies an operation. */
  static Body of(Operation operation, @Nullable Stored current, boolean conditional) {
    return switch (operation.mutation()) {
      case Mutation.Put(Bytes value, Duration lease, Duration retention) ->
          new Body(
              new Put(operation.nonce(), micros(lease), micros(retention), value),
              conditional ? current : null,
              conditional);
      case Mutation.Release() ->
          new Body(
              new Release(operation.nonce(), current == null ? 0 : current.retentionMicros()),
              conditional ? current : null,
              conditional);
      case Mutation.Renew(Duration lease) ->
          new Body(new Renew(micros(lease)), current, conditional);
    };
  }

  private static long micros(Duration duration) {
    return TimeUnit.MICROSECONDS.convert(duration);
  }

  /** Whether the write came after the end of the lease that it was conditional on. */
  boolean isLate(Stamp stamp) {
    return conditional && last != null && stamp.earliestMicros() >= last.leaseEndMicros();
  }

  /** The entry from this body and a stamp. */
  Stored entry(String key, Stamp stamp) {
    if (last != null && isLate(stamp)) {
      return last;
    }
    long now = stamp.latestMicros();
    return switch (change) {
      case Put(Nonce nonce, long lease, long retention, Bytes value) ->
          new Stored(key, value, stamp.zxid(), nonce, false, Math.addExact(now, lease), retention);
      case Release(Nonce nonce, long retention) ->
          new Stored(key, Bytes.EMPTY, stamp.zxid(), nonce, true, now, retention);
      case Renew(long lease) -> renewed(key, Math.addExact(now, lease));
    };
  }

  private Stored renewed(String key, long leastEndMicros) {
    if (last == null) {
      throw new IllegalStateException("a renewal without an entry");
    }
    return new Stored(
        key,
        last.value(),
        last.revision(),
        last.nonce(),
        false,
        Math.max(last.leaseEndMicros(), leastEndMicros),
        last.retentionMicros());
  }

  /** The snapshot from this body, a stamp and a version. */
  Snapshot snapshot(String key, Stamp stamp, int version) {
    return new Snapshot(entry(key, stamp), version, stamp.latestMicros());
  }
}
