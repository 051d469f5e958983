package dev.synod.patterns.lock;

import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.store.Capabilities;
import dev.synod.patterns.store.Capabilities.Replication;
import dev.synod.patterns.store.Capabilities.Revisions;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.DataLoss;
import java.util.Optional;

/** What a lock is used for, which determines the guarantees that it requires from the store. */
public enum Purpose {
  /**
   * The lock avoids duplicate work: two concurrent holders waste resources but do no harm. Any
   * store is accepted. Where the store supports it, locks are granted {@linkplain
   * CoordinationStore#unforced without waiting for a disk sync}, which is several times faster. Use
   * the same purpose wherever a given lock name is used.
   */
  EFFICIENCY,

  /**
   * The lock alone protects the data. The store must never lose acknowledged writes, which requires
   * {@code POWER_LOSS} durability and {@code LINEARIZABLE} or {@code SINGLE_NODE} replication. No
   * store can stop a holder that resumes after its lease has expired; if that matters, use fencing
   * tokens.
   */
  CORRECTNESS,

  /**
   * The lock protects a resource that checks {@linkplain LockHandle#token fencing tokens}. The
   * store may lose a lock but must never reissue a token. It must either never lose acknowledged
   * writes or have {@code CLOCK_SEEDED} revisions.
   */
  GUARDED_CORRECTNESS;

  /** Returns whether a store's guarantees are sufficient for this purpose. */
  public boolean accepts(Capabilities store) {
    return objection(store).isEmpty();
  }

  /**
   * Checks the store, and returns the leases for this purpose: unforced ones for efficiency.
   *
   * @throws IllegalArgumentException if the store's guarantees do not suffice
   */
  Leases of(Leases leases) {
    Capabilities store = leases.store().capabilities();
    if (!accepts(store) && DataLoss.LOCK.forbids(leases.store())) {
      check(store);
    }
    return this == EFFICIENCY ? leases.unforced() : leases;
  }

  /**
   * Refuses a store whose guarantees do not suffice.
   *
   * @throws IllegalArgumentException naming the missing guarantee
   */
  void check(Capabilities store) {
    objection(store)
        .ifPresent(missing -> {
          throw new IllegalArgumentException(missing);
        });
  }

  private Optional<String> objection(Capabilities store) {
    if (!DataLoss.isPossible(store)) {
      return Optional.empty();
    }
    return switch (this) {
      case EFFICIENCY -> Optional.empty();
      case CORRECTNESS -> Optional.of(tooWeak(store));
      case GUARDED_CORRECTNESS ->
          store.revisions() == Revisions.CLOCK_SEEDED
              ? Optional.empty()
              : Optional.of(repeatsTokens(store));
    };
  }

  private static String tooWeak(Capabilities store) {
    return ("a CORRECTNESS lock cannot use a store with %s replication and %s"
                + " durability: %s, so two processes could hold the lock at once.")
            .formatted(store.replication(), store.durability(), whatIsLost(store))
        + " Use a store with POWER_LOSS durability and SINGLE_NODE or LINEARIZABLE replication, use"
        + " GUARDED_CORRECTNESS with fencing tokens, or use EFFICIENCY if two holders are"
        + " harmless.";
  }

  private static String repeatsTokens(Capabilities store) {
    return ("a GUARDED_CORRECTNESS lock cannot use a store with %s replication, %s"
                + " durability and %s revisions: %s, so a fencing token could be issued"
                + " twice.")
            .formatted(
                store.replication(), store.durability(), store.revisions(), whatIsLost(store))
        + " Use a store that has CLOCK_SEEDED revisions or never loses acknowledged writes.";
  }

  private static String whatIsLost(Capabilities store) {
    if (store.replication() == Replication.ASYNC_REPLICA) {
      return "a failover can lose acknowledged writes";
    }
    return "a restart can lose acknowledged writes";
  }
}
