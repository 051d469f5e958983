package dev.synod.patterns.limit;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Guard;
import dev.synod.patterns.store.Limits;
import dev.synod.patterns.store.Mutation;
import dev.synod.patterns.store.Nonce;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.Result;
import dev.synod.patterns.store.StoreException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The time that processes share through a store. Clients cannot read a store's clock, so the
 * remaining lease of an entry serves as the clock. Some stores tell whole seconds only; between
 * them, the host's clock counts. If the store's clock stands still or is set back, a process adds
 * the missing time to the entry. Used by one thread at a time.
 */
final class StoreClock {

  private static final Duration LEASE = Limits.EVERYWHERE.greatestLease();
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  /** What may be missing. Adding it takes a request, during which the clock seems to stand. */
  private static final long TOLERANCE = SECOND / 10;

  private static final long CLOSE = SECOND / 32;

  private final CoordinationStore store;
  private final Host host;
  private final String key;

  /** The reading by which the least time of later ones is greatest; null before the first. */
  private @Nullable Reading forLeast;

  /** The reading by which the most time of later ones is smallest. */
  private @Nullable Reading forMost;

  /** Whether the store has told a part of a second. */
  private boolean precise;

  /** When its whole seconds begin, in nanoseconds of the shared time. */
  private long secondsBegin;

  /**
   * The time at an instant between a request and its answer, which is known within bounds.
   *
   * @param clock whose time it is; that of another cannot be compared
   * @param least nanoseconds since the clock was started
   * @param most nanoseconds since then
   * @param sent when the store was asked, by the host's clock
   * @param answered when the answer was there
   */
  record Reading(long clock, long least, long most, long sent, long answered) {

    /** The least time at a later instant, if the clock goes on. */
    private long leastAt(long instant) {
      long passed = instant - answered;
      return least + passed - passed / SharedRateLimit.DRIFT;
    }

    private Reading withMost(long more) {
      return new Reading(clock, least, more, sent, answered);
    }

    private long mostAt(long instant) {
      long passed = instant - sent;
      return most + passed + passed / SharedRateLimit.DRIFT;
    }
  }

  /**
   * The value of the entry. It is empty until time has been added.
   *
   * @param clock the revision under which the clock was started
   * @param added nanoseconds
   */
  private record Addition(long clock, long added) {

    static Addition of(Entry entry) {
      ByteBuffer bytes = ByteBuffer.wrap(entry.value().toArray());
      return bytes.hasRemaining()
          ? new Addition(bytes.getLong(), bytes.getLong())
          : new Addition(entry.revision(), 0);
    }

    Bytes toBytes() {
      return Bytes.of(ByteBuffer.allocate(2 * Long.BYTES).putLong(clock).putLong(added).array());
    }
  }

  /** A clock that starts when it is first read. */
  StoreClock(CoordinationStore store, Host host, String key) {
    this.store = store;
    this.host = host;
    this.key = key;
  }

  /**
   * Reads it.
   *
   * @throws StoreException if the store did not answer
   */
  Reading read() {
    long sent = host.nanoTime();
    Entry entry = entry();
    Reading told = told(entry, sent);
    Reading low = forLeast;
    Reading high = forMost;
    if (low == null || high == null || low.clock != told.clock) {
      boolean isNew = told.most == 0;
      return begin(isNew ? told : told.withMost(told.most + TOLERANCE)); // others may know more
    }
    long missing = low.leastAt(sent) - told.most;
    return missing > TOLERANCE ? add(missing, entry, told) : limited(told, low, high);
  }

  /**
   * After how many nanoseconds another reading halves what is unsure: when the middle of the bounds
   * becomes a whole second. Far ahead if they are close.
   */
  long nextLook(Reading now) {
    long unsure = now.most - now.least;
    long middle = now.least + unsure / 2 - secondsBegin;
    return unsure <= CLOSE ? Long.MAX_VALUE / 4 : SECOND - Math.floorMod(middle, SECOND);
  }

  /** How much the readings of two processes may differ: each places the whole seconds by itself. */
  long spreadNanos() {
    return precise ? 0 : SECOND;
  }

  private Reading told(Entry entry, long sent) {
    Addition addition = Addition.of(entry);
    long most = LEASE.minus(entry.leaseLeft()).toNanos();
    precise |= entry.leaseLeft().toNanosPart() != 0;
    long least = precise ? most : Math.max(0, most - SECOND);
    long added = addition.added();
    secondsBegin = added;
    return new Reading(addition.clock(), least + added, most + added, sent, host.nanoTime());
  }

  private Reading begin(Reading first) {
    forLeast = first;
    forMost = first;
    return first;
  }

  /** Limits a reading by earlier ones. What is missing may be added soon, so it may be later. */
  private Reading limited(Reading told, Reading low, Reading high) {
    long expected = low.leastAt(told.sent);
    long least = Math.min(told.most, Math.max(told.least, expected));
    long most =
        Math.max(Math.max(least, expected), Math.min(told.most, high.mostAt(told.answered)));
    Reading reading = new Reading(told.clock, least, most, told.sent, told.answered);
    if (least >= low.leastAt(told.answered)) {
      forLeast = reading;
    }
    if (most <= high.mostAt(told.sent) || least > high.mostAt(told.answered)) {
      forMost = reading;
    }
    return reading;
  }

  /** Adds missing time for all processes, unless another has changed the entry. */
  private Reading add(long missing, Entry entry, Reading told) {
    Addition more = new Addition(told.clock, Addition.of(entry).added() + missing);
    Operation addition =
        new Operation(
            key,
            Nonce.draw(host::randomLong),
            new Guard.Revision(entry.revision()),
            new Mutation.Put(more.toBytes(), entry.leaseLeft(), SharedRateLimit.RETENTION));
    long sent = host.nanoTime();
    return switch (store.apply(addition)) {
      case Result.Applied(Entry written) -> begin(told(written, sent));
      case Result.Refused refused -> told;
      case Result.Unknown(String reason) -> throw SharedRateLimit.unanswered(key, reason);
    };
  }

  private Entry entry() {
    Optional<Entry> running = store.read(key).filter(Entry::held);
    if (running.isPresent()) {
      return running.get();
    }
    Operation start =
        Operation.claim(
            key, Nonce.draw(host::randomLong), Bytes.EMPTY, LEASE, SharedRateLimit.RETENTION);
    return switch (store.apply(start)) {
      case Result.Applied(Entry entry) -> entry;
      case Result.Refused(Optional<Entry> entry) -> entry.orElseThrow();
      case Result.Unknown(String reason) -> throw SharedRateLimit.unanswered(key, reason);
    };
  }
}
