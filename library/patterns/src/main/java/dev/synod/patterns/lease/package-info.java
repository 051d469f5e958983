/**
 * Leases: entries of a store that are held for a limited time. Locks, elections and idempotent
 * actions use them, over a {@link dev.synod.patterns.store.CoordinationStore} that may not answer
 * and a {@link dev.synod.patterns.host.Host}.
 *
 * <pre>{@code
 * Leases leases = Leases.over(store);
 * Claim claim = Claim.of("stock", "lock/stock", Duration.ofSeconds(30), Duration.ofDays(1));
 * switch (leases.claim(claim, leases.deadline())) {
 *   case ClaimResult.Granted(Lease lease) -> {
 *     Keeper keeper = lease.keep(reason -> ...);  // renews it, and reports a loss once
 *     ...                                         // show lease.token() to the resource
 *     keeper.stop();
 *     lease.release();
 *   }
 *   case ClaimResult.Refused refused -> ...       // refused.mayEndNanos(): when to ask again
 *   case ClaimResult.Unknown(String reason) -> ...
 * }
 * }</pre>
 *
 * <h2>Unknown outcomes</h2>
 *
 * <p>{@link dev.synod.patterns.lease.Leases#apply} retries the same operation, with the same nonce
 * and {@linkplain dev.synod.patterns.lease.Backoff jittered pauses}, until a deadline. After an
 * unknown or interrupted claim, a task reads the entry and releases it if it has the nonce of the
 * claim. A request that arrives even later takes the key until its lease ends, without a holder.
 *
 * <h2>When a lease ends</h2>
 *
 * <p>The store ends a lease by its clock, and the holder gives it up earlier, by its own clock. The
 * holder counts from the instant before it sent the answered request, takes the remaining time in
 * the answer (never more than it asked for), and subtracts the {@linkplain
 * dev.synod.patterns.lease.LeaseOptions#driftPartsPerMillion drift} by which the store's clock may
 * be faster. A renewal counts from the instant at which it was sent, and never shortens a lease.
 * The holder never uses the time of day. A jump of the store's clock can still end a lease early:
 * see the documentation of each store, and guard the resource.
 *
 * <h2>Loss</h2>
 *
 * <p>A lease is lost when its deadline comes without a renewal, or when the store refuses to renew
 * it. It stays lost, even if a pending renewal succeeds. A {@linkplain
 * dev.synod.patterns.lease.Keeper keeper} renews each third of the lease, and reports a loss
 * exactly once, at the deadline, even while a call to the store hangs.
 *
 * <h2>Cost</h2>
 *
 * <p>A claim, a renewal and a release are one round trip each, if the store answers. A keeper has a
 * thread only while it renews or reports; between them, one thread waits for all keepers.
 *
 * <p>Source: Gray and Cheriton, "Leases", SOSP 1989, section 5 (clocks that drift).
 */
@NullMarked
package dev.synod.patterns.lease;

import org.jspecify.annotations.NullMarked;
