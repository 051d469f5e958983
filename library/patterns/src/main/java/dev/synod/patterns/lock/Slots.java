package dev.synod.patterns.lock;

import dev.synod.patterns.lease.Claim;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.lock.Attempt.Outcome;
import java.time.Duration;

/**
 * A fixed number of interchangeable keys, of which a client takes a free one: the prefix with
 * {@code 0}, {@code 1}, and so on.
 *
 * @param leases over the store
 * @param resource the name for messages and observers
 * @param prefix of the keys, which ends with a slash
 * @param count the number of keys, positive
 */
record Slots(Leases leases, String resource, String prefix, int count) {

  String key(int slot) {
    return prefix + slot;
  }

  Claim claim(int slot, Duration lease) {
    return Claim.of(resource, key(slot), lease, DistributedLock.RETENTION);
  }

  /** Checks the longest key. */
  void check(Duration lease) {
    leases.check(claim(count - 1, lease));
  }

  /** Tries all keys, from a random one on, with one round trip for each. */
  Outcome attempt(Duration lease, long deadline) throws InterruptedException {
    int first = (int) Math.unsignedMultiplyHigh(leases.host().randomLong(), count);
    long mayEnd = 0;
    long mark = 0;
    for (int tried = 0; tried < count; tried++) {
      switch (Attempt.claim(leases, claim((first + tried) % count, lease), deadline)) {
        case Outcome.Granted granted -> {
          return granted;
        }
        case Outcome.Busy busy -> {
          boolean earlier = tried == 0 || busy.mayEndNanos() - mayEnd < 0;
          mayEnd = earlier ? busy.mayEndNanos() : mayEnd;
          mark += busy.mark();
        }
      }
    }
    return new Outcome.Busy(mayEnd, mark);
  }
}
