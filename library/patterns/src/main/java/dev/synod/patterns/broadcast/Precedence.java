package dev.synod.patterns.broadcast;

import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Limits;
import dev.synod.patterns.store.Nonce;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.Result;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a busy member from starving a slower one, which would lose the race for every slot. A
 * member whose requests have waited long claims a short lease, and busy members do not write while
 * another member holds that lease. The order of the log does not depend on the lease.
 */
final class Precedence {
  static final String KEY = "precedence";
  static final long PERIOD_NANOS = 200_000_000;

  private static final Duration LEASE = Limits.EVERYWHERE.leastLease();
  private static final long PAUSE_NANOS = 20_000_000;

  /**
   * The number of lost races after which a member counts as far behind. Near the end of the log, an
   * immediate write wins more often than one that follows a read.
   */
  private static final int BATCHES_BEFORE_READING = 3;

  private final LogEntries entries;
  private final Leases leases;

  /** The nonce of the next claim, which is repeated until its outcome is known. */
  private Nonce claim;

  private @Nullable Entry held;
  private long heldUntilNanos;
  private long nextClaimNanos;
  private long nextCheckNanos;
  private long activeNanos;
  private boolean isYielding;

  /** The batches of other members that this member has passed since it saw the end of the log. */
  private long passedBatches;

  Precedence(LogEntries entries) {
    this.entries = entries;
    leases = entries.leases();
    claim = leases.nonce();
    nextClaimNanos = entries.now();
    nextCheckNanos = nextClaimNanos + PERIOD_NANOS;
    activeNanos = nextClaimNanos;
  }

  /** Claims precedence if a request, made at the given time, has waited long for other members. */
  void claimIfStarved(long requestedNanos) throws InterruptedException {
    long now = entries.now();
    if (now - requestedNanos < PERIOD_NANOS || now - nextClaimNanos < 0) {
      return;
    }
    Operation take =
        Operation.claim(entries.prefix() + KEY, claim, Bytes.EMPTY, LEASE, Duration.ZERO);
    Result result = leases.apply(take, now);
    held = result instanceof Result.Applied(Entry entry) ? entry : null;
    if (!(result instanceof Result.Unknown)) {
      claim = leases.nonce();
    }
    heldUntilNanos = now + LEASE.toNanos();
    nextClaimNanos = (held == null ? now : heldUntilNanos) + PERIOD_NANOS;
  }

  /** Records that requests were answered, and releases the lease if this member holds it. */
  void served() throws InterruptedException {
    Entry lease = held;
    held = null;
    if (lease != null) {
      leases.apply(Operation.release(lease, leases.nonce()), entries.now());
      nextClaimNanos = entries.now();
    }
    activeNanos = entries.now();
  }

  /** Records that this member has passed the batch of another member. */
  void noteOtherBatch() {
    activeNanos = entries.now();
    passedBatches++;
  }

  /** Records that this member has reached the end of the log. */
  void noteEnd() {
    passedBatches = 0;
  }

  /**
   * Returns whether this member has precedence and has to read to the end of the log before it
   * writes. A rejected write also passes one slot, but may be too slow to catch up within the
   * lease.
   */
  boolean isCatchingUp() {
    return held != null && passedBatches >= BATCHES_BEFORE_READING;
  }

  /**
   * Returns whether a write has to wait, in which case this method pauses briefly. A member reads
   * the lease only while the group keeps writing, so occasional writes take one round trip.
   */
  boolean yieldsToAnother() throws InterruptedException {
    long now = entries.now();
    if (held != null && now - heldUntilNanos < 0) {
      return false;
    }
    if (!isYielding && now - activeNanos > PERIOD_NANOS) {
      nextCheckNanos = now + PERIOD_NANOS;
    }
    if (now - nextCheckNanos < 0) {
      return false;
    }
    boolean yields = entries.read(KEY).filter(entry -> entry.held() && !isOwn(entry)).isPresent();
    if (yields) {
      leases.host().signal().awaitUntil(entries.now() + PAUSE_NANOS);
    } else {
      nextCheckNanos = entries.now() + PERIOD_NANOS;
    }
    isYielding = yields;
    return yields;
  }

  private boolean isOwn(Entry lease) {
    return lease.nonce().equals(claim) || (held != null && lease.nonce().equals(held.nonce()));
  }
}
