/**
 * A small store of entries with leases. Locks, leader election, idempotency and sagas use it, so
 * that each pattern works on every engine. This is the contract of {@link
 * dev.synod.patterns.store.CoordinationStore}; one test suite checks it for all stores.
 *
 * <h2>Entries and operations</h2>
 *
 * <p>A store maps keys to {@linkplain dev.synod.patterns.store.Entry entries}. An {@link
 * dev.synod.patterns.store.Operation} names a key, its own nonce, a {@link
 * dev.synod.patterns.store.Guard} and a {@link dev.synod.patterns.store.Mutation}; the {@link
 * dev.synod.patterns.store.Result} is that it was applied, that it was refused (with the current
 * entry, in the same round trip), or that the outcome is unknown.
 *
 * <pre>{@code
 * Nonce nonce = Nonce.draw(secureRandom::nextLong);
 * switch (store.apply(Operation.claim("lock/stock", nonce, Bytes.EMPTY, lease, retention))) {
 *   case Result.Applied(Entry entry) -> ...  // ours: entry.revision() is the fencing token
 *   case Result.Refused(Optional<Entry> entry) -> ...  // another's, for entry.leaseLeft() longer
 *   case Result.Unknown(String reason) -> ...  // the same operation again, with the same nonce
 * }
 * }</pre>
 *
 * <p>Whether a guard holds, and what is written:
 *
 * <table>
 *   <caption>An entry is held while it is not released and its lease has not ended</caption>
 *   <tr><th>guard</th><th>no entry</th><th>held</th><th>lease ended</th><th>released</th></tr>
 *   <tr><td>AbsentOrExpired</td><td>yes</td><td>no</td><td>yes</td><td>yes</td></tr>
 *   <tr><td>Owner(n, r)</td><td>no</td><td>if nonce = n and revision = r</td><td>no</td><td>no</td>
 *   </tr>
 *   <tr><td>Revision(r)</td><td>if r = 0</td><td colspan="3">if revision = r</td></tr>
 * </table>
 *
 * <table>
 *   <caption>The entry after a mutation</caption>
 *   <tr><th>mutation</th><th>value</th><th>revision</th><th>nonce</th><th>lease</th></tr>
 *   <tr><td>Put</td><td>new</td><td>greater</td><td>the operation's</td><td>from now</td></tr>
 *   <tr><td>Renew</td><td>same</td><td>same</td><td>same</td><td>from now, never shorter</td></tr>
 *   <tr><td>Release</td><td>empty</td><td>greater</td><td>the operation's</td><td>ended</td></tr>
 * </table>
 *
 * <h2>Atomicity</h2>
 *
 * <p>Operations and reads of each key are linearizable, unless the {@link
 * dev.synod.patterns.store.Capabilities} have {@code ASYNC_REPLICA} and there is a failover. {@link
 * dev.synod.patterns.store.SeveralKeys} changes several keys atomically. A scan shows all that was
 * acknowledged before it began, and reads a snapshot except on MongoDB and DynamoDB. On DynamoDB, a
 * scan for expired entries may miss entries while an index is behind.
 *
 * <h2>Revisions are fencing tokens</h2>
 *
 * <p>Each put and each release gives the entry a revision greater than all earlier revisions of the
 * key. This also holds after a release, the end of a lease, a clean-up and a restart. A renewal
 * does not change the revision. A resource that gets the revision with each write, and refuses
 * smaller ones than it has seen, is safe from holders that have lost their lease without noticing.
 * A released entry therefore stays as a tombstone: on all tested SQL engines, revisions went back
 * after a deletion.
 *
 * <h2>Leases follow the store's clock</h2>
 *
 * <p>Only the store's clock ends a lease; no client's clock counts. The store checks a lease at an
 * instant between the call of an operation and its effect. So a delayed renewal may succeed after a
 * reader saw the lease ended, but of a renewal and a takeover only one succeeds. A lease that has
 * ended for an operation cannot be renewed: its owner has to claim again, and gets a new revision.
 * A client counts from the instant at which it sent the request, by its own monotonic clock. It
 * therefore gives up the lease before the store does, if both clocks run at the same rate.
 *
 * <h2>Nonces and unknown outcomes</h2>
 *
 * <p>After {@code Unknown}, retry the same operation with the same nonce. If the entry already has
 * the nonce of a put, or the tombstone that of a release, the operation was applied before. The
 * answer is then {@code Applied} with the current entry, whatever the guard, and nothing changes;
 * the lease does not start again. A renewal may be applied any number of times. So a retry never
 * takes effect twice, if the client sends no other operation on the key in between. {@code Refused}
 * after a retry means that the client does not hold the key now, but it may have held it before. An
 * attempt that arrives after its owner's release takes the key again until its lease ends. This is
 * safe, but a reason for short leases.
 *
 * <h2>Weaker durability</h2>
 *
 * <p>A store answers when an operation is as durable as its {@link
 * dev.synod.patterns.store.Capabilities} say. {@link
 * dev.synod.patterns.store.CoordinationStore#unforced} is the same store without that wait, for H2
 * and PostgreSQL. Locks use it for releases: if the server fails and loses a release, the lock is
 * only held until its lease ends. Locks that only avoid duplicate work use it for all operations,
 * and sagas for steps that can be compensated.
 *
 * <h2>Retention and clean-up</h2>
 *
 * <p>After the end of its lease, an entry stays readable with its value; after its release, as a
 * tombstone. It stays for at least the retention of its last put. Then {@link
 * dev.synod.patterns.store.CoordinationStore#cleanUp} may delete it; held entries are never
 * deleted. Until then a claim with {@link dev.synod.patterns.store.Guard#absent} is refused.
 * Entries are only deleted by a call of {@code cleanUp}, except on engines that expire them by
 * themselves.
 *
 * <h2>Limits and errors</h2>
 *
 * <p>{@link dev.synod.patterns.store.Limits} are checked before a request is sent. A violation
 * throws an {@link java.lang.IllegalArgumentException} that names the key, the value and the limit.
 * {@link dev.synod.patterns.store.Limits#EVERYWHERE} fits any store. After a broken connection or a
 * timeout, or while the engine recovers, an operation returns {@code Unknown}, and a read or scan
 * throws a {@link dev.synod.patterns.store.StoreException}. A closed store, or one without its
 * schema, throws {@code StoreException} from all methods; a collection of MongoDB that is dropped
 * while its store is open looks empty. An interrupt does not end a call.
 *
 * <h2>Cost</h2>
 *
 * <table>
 *   <caption>Round trips and forced writes of one operation; reads and scans take one round trip
 *   and force nothing</caption>
 *   <tr><th>store</th><th>applied</th><th>refused</th><th>forced writes if applied</th></tr>
 *   <tr><td>memory</td><td>0</td><td>0</td><td>0</td></tr>
 *   <tr><td>H2, embedded</td><td>0</td><td>0</td><td>1, shared by concurrent operations</td></tr>
 *   <tr><td>PostgreSQL</td><td>1</td><td>1</td><td>1, shared likewise</td></tr>
 *   <tr><td>MariaDB</td><td>1</td><td>1</td><td>1 of the log and 1 of the binary log, shared
 *   likewise</td></tr>
 *   <tr><td>Redis, appendfsync always</td><td>1</td><td>1</td><td>1, shared likewise</td></tr>
 *   <tr><td>etcd, with a cached lease</td><td>1</td><td>1</td><td>1 on a majority</td></tr>
 *   <tr><td>etcd, otherwise</td><td>2</td><td>2</td><td>2 on a majority</td></tr>
 *   <tr><td>ZooKeeper</td><td>1 to 3</td><td>1 to 2, forced</td><td>1 to 3 on a majority; its
 *   reads force 1</td></tr>
 *   <tr><td>MongoDB</td><td>1, or 3 for a new key</td><td>1, forced</td><td>1 or 2 on a majority;
 *   its reads force 1</td></tr>
 *   <tr><td>DynamoDB</td><td>2, or 4 for a new key</td><td>1</td><td>1 or 2</td></tr>
 * </table>
 *
 * <p>Sources: Gray and Cheriton, "Leases: An Efficient Fault-Tolerant Mechanism for Distributed
 * File Cache Consistency", SOSP 1989, section 2 (leases and clocks); Burrows, "The Chubby lock
 * service for loosely-coupled distributed systems", OSDI 2006, section 2.4 (sequencers, which the
 * revisions are); Kleppmann, "Designing Data-Intensive Applications", 2017, chapter 8 (fencing
 * tokens); Herlihy and Wing, "Linearizability", TOPLAS 1990.
 */
@NullMarked
package dev.synod.patterns.store;

import org.jspecify.annotations.NullMarked;
