package dev.synod.patterns.guard;

import dev.synod.patterns.lease.Leases;
import java.time.Duration;

/**
 * A {@link Fence} backed by a coordination store, using keys with the prefix {@code fence/}. A
 * check takes one round trip for a token that is already recorded, and two for a new token.
 */
public final class StoreFence implements Fence {

  private static final String PREFIX = "fence/";

  private final Leases leases;
  private final Duration kept;

  /**
   * Creates a fence.
   *
   * @param leases provides access to the store, which need not be the store that holds the locks
   * @param kept the minimum time to retain a token; must be longer than any pause of a lock holder,
   *     and within the store's lease limits
   */
  public StoreFence(Leases leases, Duration kept) {
    this.leases = leases;
    this.kept = kept;
  }

  @Override
  public void admit(String resource, long token) throws InterruptedException {
    new GuardedRegister(leases, resource, PREFIX + resource, kept).raise(token);
  }
}
