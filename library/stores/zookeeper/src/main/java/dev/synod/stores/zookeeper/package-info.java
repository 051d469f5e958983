/**
 * A coordination store on a ZooKeeper ensemble. It is linearizable, and keeps all locks when a
 * server fails.
 *
 * <pre>{@code
 * Settings settings = Settings.at("/synod");
 * try (ZooKeeperStore store = ZooKeeperStore.open("a:2181,b:2181,c:2181", settings)) {
 *   Operation claim = Operation.claim("lock/stock", nonce, Bytes.EMPTY, lease, retention);
 *   Result result = store.apply(claim);
 * }
 * }</pre>
 *
 * <h2>Entries</h2>
 *
 * <p>An entry is a persistent znode, {@code <root>/entries/<bucket>/k<key>}, in one of 64 buckets,
 * with the key in UTF-8, in which bytes other than letters, digits and {@code -_.~:@+=,} are
 * escaped as {@code %XX}. Entries do not use ephemeral znodes or sessions: a session lasts as long
 * as its process sends heartbeats, even if a lease is not renewed, and ends for all entries of a
 * client together. So an expired session does not affect leases.
 *
 * <p>A write contains only durations, no instants. The leader assigns each write its zxid, the
 * position in the order of all writes, and its time. Both are in the {@code Stat} of the znode. So
 *
 * <ul>
 *   <li>the <em>revision</em> is the zxid of the last put or release: unique in the ensemble, and
 *       increasing with every write, also after deletions;
 *   <li>a <em>lease</em> starts at the leader's time of its write. A <em>guard</em> is checked
 *       against the leader's time of another write of the operation: to the znode {@code
 *       <root>/clock}, just before the entry is read, or to the entry itself;
 *   <li>a renewal, a release, or a put by the <em>owner</em> counts only if its time is before the
 *       end of the lease. It contains the metadata of the entry that it replaces, so that readers
 *       can see from its time whether it counts. So the leader's clock decides in one round trip,
 *       although ZooKeeper has no such condition.
 * </ul>
 *
 * <p>A write is conditional on the version of the znode, and on that of {@code <root>/forgotten},
 * which every clean-up changes. The second condition is needed because a znode that is deleted and
 * created again starts at version 0.
 *
 * <h2>Guarantees</h2>
 *
 * <ul>
 *   <li><em>Linearizable</em>, also if servers fail, in an ensemble with more than one voter
 *       according to {@code /zookeeper/config} at construction. A single server, or one with an
 *       unreadable configuration, counts as {@code SINGLE_NODE}. Each read follows a write of the
 *       same session, and so sees all writes that were acknowledged before. {@code sync()} would be
 *       cheaper but weaker, since the leader answers it without a quorum.
 *   <li><em>Durable</em> if the servers force their log, as they do by default ({@code
 *       forceSync=yes}). The store cannot read that setting: with {@code forceSync=no}, set {@link
 *       dev.synod.stores.zookeeper.Settings#durability}.
 *   <li><em>Leases</em> follow the wall clock of the leader, in milliseconds, rounded so that no
 *       lease is shorter than granted. If the clock is set forward, or a new leader's clock is
 *       ahead, leases end early, and fencing tokens protect the resource. If it is set back, leases
 *       last longer. Revisions and the atomicity of writes do not depend on clocks.
 *   <li><em>No retries</em> by the client. After a lost connection or a timeout, the outcome is
 *       unknown. A request that arrives late has no effect if the entry has changed, since it is
 *       conditional on a version.
 *   <li><em>No scans.</em> ZooKeeper cannot list children in pages, or read them in one snapshot
 *       with their list.
 *   <li><em>Notifications</em> come from one recursive watch. The client restores it after a
 *       reconnect; notifications in between are lost. A renewal also sends one.
 * </ul>
 *
 * <h2>Cost</h2>
 *
 * <table>
 *   <caption>Round trips, and in brackets requests, and writes that a quorum forces. A request that
 *   does not wait for the one before it adds no round trip</caption>
 *   <tr><th>operation</th><th>with a current cache entry</th><th>otherwise</th></tr>
 *   <tr><td>claim, new key</td><td></td><td>1 (2 requests, 1 write)</td></tr>
 *   <tr><td>claim, released</td><td>1 (1, 1)</td><td>2 (3, 2)</td></tr>
 *   <tr><td>claim, lease ended</td><td>2 (3, 2)</td><td>3 (5, 3)</td></tr>
 *   <tr><td>claim, refused</td><td>1 (2, 1)</td><td>2 (4, 2)</td></tr>
 *   <tr><td>renewal, release, put by the owner</td><td>1 (1, 1)</td><td>2 (3, 2)</td></tr>
 *   <tr><td>read</td><td></td><td>1 (2, 1)</td></tr>
 *   <tr><td>several keys</td><td></td><td>2 (n + 2, 2)</td></tr>
 * </table>
 *
 * <p>A lost race takes two more round trips. Each answer about a lease needs a forced write, even
 * for a read, so waiters use notifications and seldom poll. Each store caches 4096 entries with
 * values of up to 4 KiB. A clean-up lists all buckets, and examines 256 entries plus four for each
 * that it may delete. The next one continues where it stopped.
 *
 * <h2>Limits</h2>
 *
 * <p>ZooKeeper accepts requests of less than 1 MiB ({@code jute.maxbuffer}) and keeps all data in
 * memory. A value has up to 900 000 bytes, which is also the total for an operation on several
 * keys. A renewal writes the value again, so it is expensive for long values. A bucket is listed in
 * one answer, which limits it to about 10 000 entries with names of 100 bytes, and the store to 64
 * times that.
 *
 * <p>The client uses Netty only for TLS. Its native libraries are not among the dependencies, and
 * TLS is not tested.
 *
 * <p>Sources: Hunt, Konar, Junqueira and Reed, "ZooKeeper: Wait-free coordination for
 * Internet-scale systems", USENIX ATC 2010, sections 2.3 (order of a client's requests) and 4;
 * ZooKeeper 3.9, "Programmer's Guide" (Stat, time in ZooKeeper, consistency guarantees) and
 * "Administrator's Guide" (forceSync, jute.maxbuffer).
 */
@NullMarked
package dev.synod.stores.zookeeper;

import org.jspecify.annotations.NullMarked;
