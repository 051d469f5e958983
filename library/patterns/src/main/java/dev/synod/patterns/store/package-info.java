/**
 * A minimal key-value store with leases. Locks, leader election, idempotency and sagas are built on
 * this abstraction, so they are portable across engines. This page specifies the contract of {@link
 * dev.synod.patterns.store.CoordinationStore}. A shared conformance suite verifies it for every
 * store.
 *
 * <h2>Entries and operations</h2>
 *
 * <p>A store maps keys to {@linkplain dev.synod.patterns.store.Entry entries}. An {@link
 * dev.synod.patterns.store.Operation} consists of a key, a nonce, a {@link
 * dev.synod.patterns.store.Guard} and a {@link dev.synod.patterns.store.Mutation}. Its {@link
 * dev.synod.patterns.store.Result} is applied, rejected or unknown. A rejection includes the
 * current entry.
 *
 * <pre>{@code
 * Nonce nonce = Nonce.draw(secureRandom::nextLong);
 * switch (store.apply(Operation.claim("lock/stock", nonce, Bytes.EMPTY, lease, retention))) {
 *   case Result.Applied(Entry entry) -> ...            // entry.revision() is the fencing token
 *   case Result.Refused(Optional<Entry> entry) -> ...  // held by another client
 *   case Result.Unknown(String reason) -> ...          // retry with the same nonce
 * }
 * }</pre>
 *
 * <p>An entry is <em>held</em> if it has not been released and its lease has not expired.
 *
 * <table>
 * <caption>Whether a guard holds, by entry state</caption>
 * <tr><th>Guard</th><th>No entry</th><th>Held</th><th>Expired</th><th>Released</th></tr>
 * <tr><td>AbsentOrExpired</td><td>yes</td><td>no</td><td>yes</td><td>yes</td></tr>
 * <tr><td>Owner(n, r)</td><td>no</td><td>if nonce = n and revision = r</td><td>no</td>
 *     <td>no</td></tr>
 * <tr><td>Revision(r)</td><td>if r = 0</td><td colspan="3">if revision = r</td></tr>
 * </table>
 *
 * <table>
 * <caption>The entry after a mutation</caption>
 * <tr><th>Mutation</th><th>Value</th><th>Revision</th><th>Nonce</th><th>Lease</th></tr>
 * <tr><td>Put</td><td>replaced</td><td>increased</td><td>replaced</td><td>starts now</td></tr>
 * <tr><td>Renew</td><td>unchanged</td><td>unchanged</td><td>unchanged</td><td>extended, never
 *     shortened</td></tr>
 * <tr><td>Release</td><td>empty</td><td>increased</td><td>replaced</td><td>ends now</td></tr>
 * </table>
 *
 * <h2>Atomicity</h2>
 *
 * <p>Reads and writes of each key are linearizable, except across a failover of a store whose
 * {@link dev.synod.patterns.store.Capabilities} report {@code ASYNC_REPLICA}. {@link
 * dev.synod.patterns.store.SeveralKeys} changes multiple keys atomically. A scan reflects every
 * write that was acknowledged before it started, and reads a consistent snapshot except on MongoDB
 * and DynamoDB. On DynamoDB, an expiry scan can miss entries while its index lags.
 *
 * <h2>Revisions are fencing tokens</h2>
 *
 * <p>Every put and release assigns a revision that is higher than all earlier revisions of the key,
 * even across releases, lease expiry, cleanup and restarts. A renewal does not change the revision.
 * A resource that receives the revision with each write, and rejects revisions lower than the
 * highest it has seen, is protected from holders that have unknowingly lost their lease. A released
 * entry remains as a tombstone because, on all tested SQL engines, deleting it would allow
 * revisions to go backward.
 *
 * <h2>Leases use the store's clock</h2>
 *
 * <p>Only the store's clock determines when a lease expires. The store evaluates a lease at some
 * point between the start of an operation and its effect. A delayed renewal can therefore succeed
 * after a reader has seen the lease as expired, but a renewal and a competing takeover never both
 * succeed. If the store evaluates the lease as expired, the renewal is rejected, and the owner must
 * claim the key again with a new revision. Clients measure their leases on a monotonic clock from
 * the time that they sent the request, so a lease expires on the client before it expires in the
 * store, provided that both clocks run at the same rate.
 *
 * <h2>Nonces and unknown outcomes</h2>
 *
 * <p>After an {@code Unknown} result, retry the same operation with the same nonce. If the entry or
 * tombstone already carries that nonce, the earlier attempt succeeded. The store then returns
 * {@code Applied} with the current entry, without evaluating the guard or restarting the lease.
 * Renewals can safely be applied more than once. A retry therefore never takes effect twice,
 * provided that the client sends no other operation for the key in between.
 *
 * <p>If a retry returns {@code Refused}, the client does not hold the key now, but may have held it
 * earlier. A delayed claim that arrives after its owner has released the key claims the key again
 * until the lease expires. This is safe, but it is a reason to keep leases short.
 *
 * <h2>Durability</h2>
 *
 * <p>Every entry that a store returns is as durable as its {@link
 * dev.synod.patterns.store.Capabilities} specify, whichever call wrote it. This applies to a first
 * attempt, a retry, the entry in a rejection, a read and a scan. If the engine shows a commit
 * before it is durable, the call waits, returns {@code Unknown}, or throws. In a joined
 * transaction, results are provisional until the caller's commit returns, and are then as durable
 * as that commit.
 *
 * <p>A crash can still undo three changes that a client has seen: a write with relaxed durability,
 * a renewal that has not been acknowledged to its owner, and a deletion by cleanup. The read-only
 * stores for operators' lists provide no durability.
 *
 * <h2>Relaxed durability</h2>
 *
 * <p>On H2 and PostgreSQL, {@link dev.synod.patterns.store.CoordinationStore#unforced} returns a
 * view that does not wait for durability. Locks use the view for releases, because a lost release
 * only leaves the lock held until its lease expires. Efficiency locks use it for all operations,
 * and sagas use it for compensatable steps.
 *
 * <h2>Retention and cleanup</h2>
 *
 * <p>An expired entry remains readable with its value, and a released entry remains readable as a
 * tombstone, for at least the retention period set by its last put. After that, {@link
 * dev.synod.patterns.store.CoordinationStore#cleanUp} may delete it. Until the entry is deleted, a
 * claim guarded by {@link dev.synod.patterns.store.Guard#absent} is rejected. Held entries are
 * never deleted. Except on engines that expire entries automatically, entries are deleted only when
 * {@code cleanUp} is called.
 *
 * <h2>Limits and errors</h2>
 *
 * <p>{@link dev.synod.patterns.store.Limits} are checked before a request is sent. A violation
 * throws an {@link java.lang.IllegalArgumentException} that states the limit and the actual value.
 * Every store supports {@link dev.synod.patterns.store.Limits#EVERYWHERE}.
 *
 * <p>If a connection breaks, a request times out, or the engine is recovering, writes return {@code
 * Unknown}, and reads and scans throw {@link dev.synod.patterns.store.StoreException}. If the store
 * is closed or its schema is missing, all operations throw {@code StoreException}. The exception is
 * MongoDB, where a collection that is dropped while the store is open appears empty. Store calls
 * are not interruptible.
 *
 * <h2>Cost</h2>
 *
 * <table>
 * <caption>Round trips and disk syncs per write. Unless noted, reads and scans take one round trip
 *     and no syncs.</caption>
 * <tr><th>Store</th><th>Round trips if applied</th><th>Round trips if rejected</th><th>Disk syncs
 *     if applied</th></tr>
 * <tr><td>In-memory</td><td>0</td><td>0</td><td>0</td></tr>
 * <tr><td>H2 (embedded)</td><td>0</td><td>0</td><td>1, with group commit</td></tr>
 * <tr><td>PostgreSQL</td><td>1</td><td>1</td><td>1, with group commit</td></tr>
 * <tr><td>MariaDB</td><td>1</td><td>1; without a binary log, 5 with a sync for a revision that
 *     is new to the client, as for reads</td><td>1 for the redo log and 1 for the binary log, with
 *     group commit</td></tr>
 * <tr><td>Redis with {@code appendfsync always}</td><td>1</td><td>1</td><td>1, with group
 *     commit</td></tr>
 * <tr><td>etcd with a cached lease</td><td>1</td><td>1</td><td>1 on a majority</td></tr>
 * <tr><td>etcd without a cached lease</td><td>2</td><td>2</td><td>2 on a majority</td></tr>
 * <tr><td>ZooKeeper</td><td>1 to 3</td><td>1 or 2, with a sync</td><td>1 to 3 on a majority; reads
 *     also take 1</td></tr>
 * <tr><td>MongoDB</td><td>1, or 3 for a new key</td><td>1, with a sync</td><td>1 or 2 on a
 *     majority; reads also take 1</td></tr>
 * <tr><td>DynamoDB</td><td>2, or 4 for a new key</td><td>1</td><td>1 or 2</td></tr>
 * </table>
 *
 * <p>References: Gray and Cheriton, "Leases: An Efficient Fault-Tolerant Mechanism for Distributed
 * File Cache Consistency", SOSP 1989, section 2 (leases and clocks); Burrows, "The Chubby lock
 * service for loosely-coupled distributed systems", OSDI 2006, section 2.4 (sequencers, which
 * correspond to revisions); Kleppmann, "Designing Data-Intensive Applications", 2017, chapter 8
 * (fencing tokens); Herlihy and Wing, "Linearizability", TOPLAS 1990.
 */
@NullMarked
package dev.synod.patterns.store;

import org.jspecify.annotations.NullMarked;
