package dev.synod.patterns.guard;

import dev.synod.patterns.lease.Leases;
import java.time.Duration;

/**
 * A fence in a coordination store, under keys with the prefix {@code fence/}. One round trip for a
 * known token, two for a new one.
 */
public final class StoreFence implements Fence {

  private static final String PREFIX = "fence/";

  private final Leases leases;
  private final Duration kept;

  /**
   * Creates a fence.
   *
   * @param leases over the store, which can be another one than that of the locks
   * @param kept the shortest time for which a token is stored; must be longer than any pause of a
   *     holder, and within the limits of a lease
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
