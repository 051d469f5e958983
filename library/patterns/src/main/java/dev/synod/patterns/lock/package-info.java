/**
 * Locks, read-write locks and semaphores over a {@link dev.synod.patterns.store.CoordinationStore}.
 *
 * <pre>{@code
 * DistributedLock lock = DistributedLock.over(store);
 * lock.run("nightly-report", () -> report.write());
 * }</pre>
 *
 * <p>This waits up to a minute for the lock, renews its lease of 30 seconds while the work runs,
 * and releases it afterwards. A store that may lose a granted lock is refused, unless the {@link
 * dev.synod.patterns.lock.Purpose} allows it. Only the store needs closing. With options:
 *
 * <pre>{@code
 * Leases leases = Leases.over(store).withObserver(observer);
 * DistributedLock lock = new DistributedLock(leases, Purpose.GUARDED_CORRECTNESS);
 * int sold = lock.executeWithLock("stock/17", Duration.ofSeconds(30), handle ->
 *     stock.sell(17, handle.token())); // the resource refuses tokens smaller than it has seen
 * }</pre>
 *
 * <h2>Guarantees</h2>
 *
 * <ul>
 *   <li><em>Exclusion by leases.</em> While {@link dev.synod.patterns.lock.LockHandle#remaining} is
 *       not zero, the store grants the lock to no other holder, if it loses nothing and its clock
 *       drifts from this host's by less than the drift of the options. A holder may still pause
 *       between the check and its next step (garbage collection, live migration, a slow network)
 *       and act too late. No lock service prevents that; a resource that checks the token does.
 *   <li><em>Tokens.</em> {@link dev.synod.patterns.lock.LockHandle#token} is greater than that of
 *       every holder before. See {@link dev.synod.patterns.lock.Purpose} for which stores keep that
 *       promise when they fail.
 *   <li><em>Liveness.</em> A lock is free when its holder releases it, or when its lease ends.
 *       Waiters notice that by a notification of the store, at the end of the holder's lease, or by
 *       polling.
 *   <li><em>No fairness.</em> Within one process, waiters get the lock in the order of their calls.
 *       Between processes there is no order: a waiter may be overtaken any number of times.
 *   <li><em>Loss is reported.</em> When a lease is lost, the action is interrupted and an exception
 *       is thrown, even if the action has returned.
 * </ul>
 *
 * <p>In a {@linkplain dev.synod.patterns.host.Host#transaction transaction} that the host knows, as
 * in Spring, a lock and a writer's lock are held until the transaction has ended.
 *
 * <h2>Costs</h2>
 *
 * <table>
 *   <caption>Round trips, if the store answers and the lock is free</caption>
 *   <tr><th></th><th>acquire</th><th>release</th><th>held by</th></tr>
 *   <tr><td>{@link dev.synod.patterns.lock.DistributedLock}</td><td>1</td><td>1</td>
 *   <td>one</td></tr>
 *   <tr><td>{@link dev.synod.patterns.lock.LockOwner}, again</td><td>0</td><td>0</td>
 *   <td>one, many times</td></tr>
 *   <tr><td>{@link dev.synod.patterns.lock.Semaphore}</td><td>1</td><td>1</td>
 *   <td>up to as many as there are permits</td></tr>
 *   <tr><td>{@link dev.synod.patterns.lock.ReadWriteLock}, to read</td><td>2</td><td>1</td>
 *   <td>up to as many as there are keys</td></tr>
 *   <tr><td>{@link dev.synod.patterns.lock.ReadWriteLock}, to write</td>
 *   <td>2 with scans, else 1 and one for each key of readers</td><td>1</td><td>one</td></tr>
 * </table>
 *
 * <p>A lease is renewed three times before it ends. Each renewal runs in its own platform thread,
 * so busy virtual threads do not delay it. Between renewals, one timer thread waits for all leases;
 * it renews them itself if no other thread can start.
 *
 * <h2>Waiting</h2>
 *
 * <p>Only the first waiter of a process sends requests for a resource, so a release wakes at most
 * one waiter per process. Pauses have jitter.
 *
 * <p>An interrupted thread gets an {@link java.lang.InterruptedException} and does not hold the
 * lock, even if it was interrupted before the call. If a request is under way, its answer is
 * awaited: a granted lock is returned, and the thread stays interrupted.
 *
 * <h2>Limits</h2>
 *
 * <p>A resource's name and its prefix fit in a key; a lease is within the store's limits, so at
 * least 2 s on any store; at most 10,000 threads of a process wait for one resource. Entries are
 * kept for at least an hour after their release, until clean-up deletes them.
 *
 * <p>Sources: Gray and Cheriton, "Leases", SOSP 1989; Burrows, "The Chubby lock service", OSDI
 * 2006, section 2.4 (sequencers); Kleppmann, "How to do distributed locking", 2016 (fencing).
 */
@NullMarked
package dev.synod.patterns.lock;

import org.jspecify.annotations.NullMarked;
