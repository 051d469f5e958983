package dev.synod.patterns.lock;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.lease.Keeper;
import dev.synod.patterns.lease.Lease;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.lock.Attempt.Outcome;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.KeyScan;
import dev.synod.patterns.store.StoreException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Takes the writer's key, then waits until it has seen each reader's key free once. */
final class WriteAttempt implements Attempt {

  private final Leases leases;
  private final ReadWriteKeys keys;
  private final Duration lease;
  private final boolean mayWait;

  WriteAttempt(ReadWriteKeys keys, Duration lease, boolean mayWait) {
    this.leases = keys.leases();
    this.keys = keys;
    this.lease = lease;
    this.mayWait = mayWait;
  }

  @Override
  public Outcome attempt(long deadline, Host.Signal chance) throws InterruptedException {
    return switch (Attempt.claim(leases, keys.claim(lease), deadline)) {
      case Outcome.Granted(Lease writer, long unused) ->
          whenReadersHaveGone(writer, deadline, chance);
      case Outcome.Busy busy -> busy;
    };
  }

  private Outcome whenReadersHaveGone(Lease writer, long deadline, Host.Signal chance)
      throws InterruptedException {
    boolean entered = false;
    try (Keeper keeper = writer.keep(reason -> chance.raise());
        RetryWait retry = new RetryWait(leases, keys.slots().prefix(), chance, deadline)) {
      int free = 0;
      while (writer.isValid()) {
        Optional<Reader> reader = firstHeld(free, deadline);
        if (reader.isEmpty()) {
          entered = !keeper.stop() && writer.isValid();
          break;
        }
        free = reader.get().slot();
        if (!mayWait || !retry.await(reader.get().busy())) {
          return reader.get().busy();
        }
      }
    } finally {
      if (!entered) {
        writer.release();
      }
    }
    return entered
        ? new Outcome.Granted(writer, writer.token())
        : new Outcome.Busy(leases.host().nanoTime(), writer.token());
  }

  /**
   * A current reader.
   *
   * @param slot its number, or zero
   * @param busy when its lease may end
   */
  private record Reader(int slot, Outcome.Busy busy) {}

  /**
   * The first reader at or after a slot. The slots before were free after the writer's key was
   * taken.
   */
  private Optional<Reader> firstHeld(int from, long deadline) throws InterruptedException {
    Optional<KeyScan> scan = leases.store().keyScan();
    if (scan.isPresent()) {
      try {
        return firstScanned(scan.get());
      } catch (StoreException failure) {
        // Fall back to single reads.
      }
    }
    for (int slot = from; slot < keys.readers(); slot++) {
      long sent = leases.host().nanoTime();
      Optional<Entry> entry = leases.read(keys.slots().key(slot), deadline).filter(Entry::held);
      if (entry.isPresent()) {
        return Optional.of(new Reader(slot, busy(entry.get(), sent)));
      }
    }
    return Optional.empty();
  }

  private Optional<Reader> firstScanned(KeyScan scan) {
    String prefix = keys.slots().prefix();
    int rows = leases.store().capabilities().limits().rows();
    String after = "";
    while (true) {
      long sent = leases.host().nanoTime();
      List<Entry> page = scan.byKey(prefix, after, rows);
      for (Entry entry : page) {
        // Other resources may have names with this prefix.
        if (entry.held() && entry.key().indexOf('/', prefix.length()) < 0) {
          return Optional.of(new Reader(0, busy(entry, sent)));
        }
      }
      if (page.size() < rows) {
        return Optional.empty();
      }
      after = page.get(page.size() - 1).key();
    }
  }

  private static Outcome.Busy busy(Entry reader, long sent) {
    return new Outcome.Busy(sent + reader.leaseLeft().toNanos(), reader.revision());
  }
}
