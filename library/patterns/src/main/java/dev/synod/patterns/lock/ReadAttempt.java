package dev.synod.patterns.lock;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.lease.Lease;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.lock.Attempt.Outcome;
import dev.synod.patterns.store.Entry;
import java.time.Duration;
import java.util.Optional;

/** Takes a reader's key, then looks for a writer; releases the key if there is one. */
final class ReadAttempt implements Attempt {

  private final Leases leases;
  private final ReadWriteKeys keys;
  private final Duration lease;
  private boolean metAWriter;

  ReadAttempt(ReadWriteKeys keys, Duration lease) {
    this.leases = keys.leases();
    this.keys = keys;
    this.lease = lease;
  }

  @Override
  public Outcome attempt(long deadline, Host.Signal chance) throws InterruptedException {
    if (metAWriter) {
      // A waiting reader does not take a key in each attempt, since the writer would have to wait
      // for it.
      long sent = leases.host().nanoTime();
      Optional<Entry> writer = leases.read(keys.writer(), deadline).filter(Entry::held);
      if (writer.isPresent()) {
        return busy(writer.get(), sent);
      }
    }
    return switch (keys.slots().attempt(lease, deadline)) {
      case Outcome.Granted(Lease slot, long unused) -> unlessThereIsAWriter(slot, deadline);
      case Outcome.Busy busy -> busy;
    };
  }

  private Outcome unlessThereIsAWriter(Lease slot, long deadline) throws InterruptedException {
    boolean entered = false;
    try {
      while (true) {
        long sent = leases.host().nanoTime();
        Optional<Entry> writer = leases.read(keys.writer(), deadline);
        if (writer.isPresent() && writer.get().held()) {
          return busy(writer.get(), sent);
        }
        if (!slot.isValid()) {
          return new Outcome.Busy(sent, slot.token());
        }
        if (writer.isPresent() && writer.get().released()) {
          entered = true;
          return new Outcome.Granted(slot, writer.get().revision());
        }
        Optional<Outcome.Busy> inTheWay = raiseToken(deadline);
        if (inTheWay.isPresent()) {
          return inTheWay.get();
        }
      }
    } finally {
      if (!entered) {
        slot.release();
      }
    }
  }

  private Outcome.Busy busy(Entry writer, long sent) {
    metAWriter = true;
    return new Outcome.Busy(sent + writer.leaseLeft().toNanos(), writer.revision());
  }

  /**
   * Claims and releases the writer's key, to get a greater token. This is needed if there was no
   * writer yet, or if the last one's lease ended and its token must become stale. A claim respects
   * a lease that is renewed at the same moment; a release on behalf of the old holder would not.
   */
  private Optional<Outcome.Busy> raiseToken(long deadline) throws InterruptedException {
    return switch (Attempt.claim(leases, keys.claim(lease), deadline)) {
      case Outcome.Granted(Lease granted, long unused) -> {
        granted.release();
        yield Optional.empty();
      }
      case Outcome.Busy busy -> Optional.of(busy);
    };
  }
}
