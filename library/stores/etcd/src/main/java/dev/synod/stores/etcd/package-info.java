/**
 * A coordination store on an etcd cluster, version 3.4 or newer, with the client jetcd.
 *
 * <pre>{@code
 * ClientBuilder client = Client.builder().endpoints("https://etcd-1:2379", ...).sslContext(...);
 * try (EtcdStore store = EtcdStore.open(client, "synod/", Duration.ofSeconds(5))) {
 *   Operation claim = Operation.claim("lock/stock", nonce, Bytes.EMPTY, lease, retention);
 *   Result result = store.apply(claim);
 * }
 * }</pre>
 *
 * <h2>Guarantees</h2>
 *
 * <ul>
 *   <li><em>Linearizable</em>, also over a failover, by Raft: each operation is one transaction of
 *       etcd, and all reads are linearizable.
 *   <li><em>Durable over a power failure.</em> etcd forces its log on a majority before it answers.
 *       A server started with {@code --unsafe-no-fsync} does not, which the store cannot detect.
 *   <li><em>Revisions</em> are the mod revisions of etcd: a counter of the whole cluster, which
 *       increases with each write. A restored backup resets it, so that revisions repeat: then
 *       reset the guarded resources too.
 *   <li><em>Leases</em> are leases of etcd, by the clock of its leader. A new leader or a restart
 *       starts them again, so a lease may last longer, but never shorter.
 *   <li><em>Late requests</em> are harmless. An abandoned renewal cannot replace a newer lease by
 *       its older one, and a lease that is granted too late is revoked. A store with its own client
 *       cancels each call at its timeout. With the application's client, an abandoned claim may
 *       still take a key until its lease ends.
 *   <li><em>Interrupts</em> do not end a call.
 * </ul>
 *
 * <h2>etcd's history</h2>
 *
 * <p>etcd keeps its whole history until it is compacted, which does not happen by default. A claim
 * and its release are four writes, some 350 bytes: at a hundred per second the quota of 2 GiB is
 * full after 17 hours. Then etcd refuses claims and renewals, with {@code Unknown} and this reason,
 * and leases end. So start each server with
 *
 * <pre>{@code
 * etcd --auto-compaction-mode=periodic --auto-compaction-retention=1h ...
 * }</pre>
 *
 * <p>or, with many operations a second, {@code --auto-compaction-mode=revision
 * --auto-compaction-retention=100000}; {@code --quota-backend-bytes=8589934592} sets the quota to 8
 * GiB, the suggested maximum. If you cannot set the flags and nothing else compacts the history,
 * call {@link dev.synod.stores.etcd.EtcdStore#forgetHistory} every few minutes. The store never
 * compacts by itself, since all applications share the history.
 *
 * <p>These steps free a full database. Without {@code --physical}, etcd still deletes revisions
 * when the next step begins, and stays full. A server does not answer while it defragments, some
 * seconds for each gigabyte.
 *
 * <pre>{@code
 * etcdctl compact --physical --command-timeout=10m \
 *   $(etcdctl endpoint status --write-out=fields | sed -n 's/"Revision" : //p' | sort -n | tail -1)
 * etcdctl defrag --cluster --command-timeout=10m
 * etcdctl alarm disarm
 * }</pre>
 *
 * <h2>Leases</h2>
 *
 * <p>An entry is held while its key {@code h/} exists. This key is attached to a lease of etcd,
 * which deletes it at the end of the lease. Each put and each renewal attaches a lease that was
 * granted during the call or at most a second before. The store never uses keep-alive, so a renewal
 * is a write that a majority agrees on. With keep-alive in versions up to 3.4.30 and 3.5.12, a
 * replaced leader could acknowledge a renewal and then end the lease.
 *
 * <p>Released and unused leases are reused within a second. So each lease is granted for the
 * requested time, rounded up to a second, plus one second. etcd checks for expired leases twice a
 * second, and grants at least one and a half times its election timeout (two seconds by default).
 * So a lease ends one to three seconds after the requested time, and up to a whole lease later if
 * the leader changes.
 *
 * <h2>Keys</h2>
 *
 * <table>
 *   <caption>The keys in etcd for the key k, after the namespace</caption>
 *   <tr><th>key</th><th>value</th><th>written by</th></tr>
 *   <tr><td>b/k</td><td>p (put) or r (released), nonce (16 bytes), 1, value</td>
 *       <td>put, release</td></tr>
 *   <tr><td>h/k</td><td>lease in microseconds (8 bytes), 1 if its lease of etcd is shared</td>
 *       <td>put, renew; deleted by release and by etcd</td></tr>
 *   <tr><td>r/k</td><td>retention in microseconds (8 bytes)</td><td>put, if it has changed</td>
 *       </tr>
 *   <tr><td>e/k</td><td>revision of the ended entry (8 bytes)</td><td>clean-up</td></tr>
 *   <tr><td>k/k</td><td>the same, on a lease of etcd for the retention</td><td>clean-up</td></tr>
 * </table>
 *
 * <p>The nonce is at the start of the value, so that a transaction can compare it with two bounds.
 * The transaction first checks whether the operation is a repeated one; a nested transaction then
 * checks its guard.
 *
 * <h2>Cost</h2>
 *
 * <table>
 *   <caption>Round trips, one after the other</caption>
 *   <tr><th>operation</th><th>with a cached lease</th><th>without</th></tr>
 *   <tr><td>claim, put, renewal: applied or refused</td><td>1</td><td>2</td></tr>
 *   <tr><td>release: applied or refused</td><td>1</td><td>1</td></tr>
 *   <tr><td>renewal for a shorter time than that of the lease, or after one by another store</td>
 *       <td>4</td><td>5</td></tr>
 *   <tr><td>read of a held entry; retry of an applied operation on a held entry</td><td>2</td>
 *       <td>2</td></tr>
 *   <tr><td>read of an entry that is not held</td><td>1</td><td>1</td></tr>
 *   <tr><td>scan by key</td><td>1, more for answers of megabytes</td><td>the same</td></tr>
 *   <tr><td>several keys</td><td>2, and 1 more for each lost race</td>
 *       <td>1 more for each duration</td></tr>
 * </table>
 *
 * <p>A lease is cached if this store has released one of the same duration within the last second,
 * as in a loop of claims and releases. The grant and the end of a lease are each a separate forced
 * write.
 *
 * <p>Concurrent operations on different keys are combined, up to 16 in one transaction, and share
 * its round trip and its forced write. An operation waits for a running transaction, at most 10 ms,
 * plus 0.2 ms for others to join. A thread that is the only caller never waits.
 *
 * <h2>Limits</h2>
 *
 * <ul>
 *   <li>Notifications are lost if their history is compacted while a watch is disconnected. The
 *       watch then continues with later changes.
 *   <li>A refused operation returns an upper bound of {@code leaseLeft}: the whole duration of the
 *       lease. A read returns a lower bound, in whole seconds.
 *   <li>There is no scan for expired entries, since etcd has no index for them. A scan by key reads
 *       answers above the limit of the client (4 MiB by default) in pages, all at one revision. It
 *       returns the same upper bound of {@code leaseLeft} as a refusal.
 *   <li>Retention starts when clean-up first finds an entry ended, so clean-up needs two passes to
 *       delete it, unless its retention is zero. One call examines up to 1000 entries and deletes
 *       up to 100, in two round trips plus two for each retention that it starts. It continues
 *       where the last call of this store ended.
 *   <li>The values of an operation on several keys have up to 1 MiB in total, since etcd limits
 *       requests. Their shared lease is not revoked at their release, but expires.
 * </ul>
 *
 * <p>Sources: etcd 3.4 documentation, "API guarantees", "Lease API", "Transaction", "System
 * limits", and "Maintenance"; Ongaro and Ousterhout, "In Search of an Understandable Consensus
 * Algorithm", USENIX ATC 2014; etcd issue 15247 (keep-alive at a leader that was replaced).
 */
@NullMarked
package dev.synod.stores.etcd;

import org.jspecify.annotations.NullMarked;
