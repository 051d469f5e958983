/**
 * Leader election with leases: at most one of several candidates leads.
 *
 * <pre>{@code
 * Campaign campaign = LeaderElection.over(store, "scheduler").campaign(term -> {
 *   while (true) {                                     // until it is interrupted
 *     Job job = jobs.take();
 *     database.run(job, term.epoch());                 // refuses what an earlier leader sends late
 *   }
 * });
 * ...
 * campaign.close();                                    // hands over
 * }</pre>
 *
 * <p>The candidate's name, its lease and its observer are arguments of the {@linkplain
 * dev.synod.patterns.election.LeaderElection#LeaderElection constructor}. When the work returns or
 * throws, the leadership is handed over too, and the candidate runs again. The work may close its
 * own campaign.
 *
 * <h2>Leadership is a value</h2>
 *
 * <p>There is no method {@code isLeader}: its answer could be out of date before it is used.
 * Instead, {@linkplain dev.synod.patterns.election.Term#leadership the leadership} has an epoch,
 * and the time by this host's clock until which no other can lead. A process may still pause
 * between reading and acting. So pass the epoch to the resource, which refuses epochs that are
 * smaller than the greatest it has seen ({@code dev.synod.patterns.guard}).
 *
 * <h2>Guarantees</h2>
 *
 * <ul>
 *   <li>An epoch is a revision of the store: it has one leader, and is greater than every earlier
 *       one.
 *   <li>While a leadership is valid by its own clock, no other candidate is elected, if both clocks
 *       run at the same rate (see {@link dev.synod.patterns.lease.LeaseOptions}). An asynchronously
 *       replicated store may lose an entry at a failover: then two leaders are valid at once, with
 *       different epochs.
 *   <li>A leader that renews its lease is not replaced. One that crashes, hangs or is cut off is
 *       replaced within its lease plus one scan period, counted from its last renewal, if another
 *       candidate and the store are available.
 *   <li>A leader that hands over is replaced when the store's watch reports it, or within a scan
 *       period. It waits two scan periods before it runs again.
 *   <li>When the lease is lost, the leader's work is interrupted at the end of the lease, even if
 *       the store does not answer.
 * </ul>
 *
 * <h2>Cost</h2>
 *
 * <p>A leader renews three times per lease. A candidate tries once per scan period, and an observer
 * reads once. Each is one round trip.
 *
 * <p>Sources: Gray and Cheriton, "Leases", SOSP 1989, section 2; Burrows, "The Chubby lock
 * service", OSDI 2006, section 2.4 (sequencers) and 2.1 (primary election); Ongaro, "Consensus:
 * Bridging Theory and Practice", 2014, section 6.2 (why a leader does not know that it was
 * replaced).
 */
@NullMarked
package dev.synod.patterns.election;

import org.jspecify.annotations.NullMarked;
