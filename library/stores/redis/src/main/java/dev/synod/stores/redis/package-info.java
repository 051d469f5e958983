/**
 * A coordination store on Redis 6.2 or later: a single server, Sentinel, or a cluster. It is fast,
 * and supports ordered scans, operations on several keys, and watches. After a failover to a
 * replica, two holders may have the same lock: use fencing tokens.
 *
 * <pre>{@code
 * RedisURI server = RedisURI.create("redis://localhost");
 * try (RedisStore store = RedisStore.open(server, Settings.in("orders"))) {
 *   Operation claim = Operation.claim("lock/stock", nonce, Bytes.EMPTY, lease, retention);
 *   Result result = store.apply(claim);
 * }
 * }</pre>
 *
 * <h2>Keys</h2>
 *
 * <p>Each store has a namespace, which is the hash tag of its six keys:
 *
 * <table>
 *   <caption>The keys, all in one slot</caption>
 *   <tr><th>key</th><th>type</th><th>content</th></tr>
 *   <tr><td><code>{namespace}:state</code></td><td>hash</td><td>by key of the entry: revision,
 *   nonce, whether released, end of the lease, and retention, as text</td></tr>
 *   <tr><td><code>{namespace}:value</code></td><td>hash</td><td>by key: the value, unless
 *   empty</td></tr>
 *   <tr><td><code>{namespace}:key</code></td><td>sorted set</td><td>the keys, in their
 *   order</td></tr>
 *   <tr><td><code>{namespace}:due</code></td><td>sorted set</td><td>keys not released, by the
 *   end of their lease</td></tr>
 *   <tr><td><code>{namespace}:old</code></td><td>sorted set</td><td>the keys, by the end of their
 *   retention</td></tr>
 *   <tr><td><code>{namespace}:floor</code></td><td>string</td><td>the greatest deleted
 *   revision</td></tr>
 * </table>
 *
 * <p>So scans and operations on several keys are atomic, also in a cluster. A namespace is limited
 * to the throughput of one server; use several for more. The keys have no expiration in Redis,
 * since entries outlive their leases.
 *
 * <h2>Guarantees</h2>
 *
 * <ul>
 *   <li><em>Atomic.</em> An operation is one script. The server runs one script at a time, and
 *       sends its writes to the log and to replicas together.
 *   <li>A <em>revision</em> is the maximum of the last one plus one, the floor plus one, and the
 *       server's clock in microseconds ({@code CLOCK_SEEDED}). The first two keep revisions
 *       increasing if the clock goes back. The clock does so if writes are lost by a failover to an
 *       asynchronous replica, or by a restart. The next revision is then greater than the lost one,
 *       if the clocks of the servers differ by less than the time in between. A counter would
 *       repeat the lost revision for another holder. Revisions are exact up to 2<sup>53</sup>,
 *       which the clock reaches in the year 2255.
 *   <li><em>Leases</em> follow the wall clock of the server. If the clock is set forward, leases
 *       end early, and fencing tokens protect the resource. If it is set back, leases last longer.
 *   <li><em>Replication</em> is {@code SINGLE_NODE} for one server without replicas, and {@code
 *       ASYNC_REPLICA} otherwise, whatever the settings: a failover loses the writes that the new
 *       master has not received. Waiting for replicas ({@link
 *       dev.synod.stores.redis.Settings#replicas()}), or {@code min-replicas-to-write} on the
 *       server, makes that less likely, but does not exclude it: another replica may become the
 *       master. The {@code capabilities} do not include replicas that are attached after
 *       construction.
 *   <li><em>Durability</em> is {@code POWER_LOSS} with {@code appendonly yes}, {@code appendfsync
 *       always} and {@code no-appendfsync-on-rewrite no}; {@code PROCESS_CRASH} with {@code
 *       appendfsync no}, where the log is written before the answer, but not forced; {@code MEMORY}
 *       otherwise. That includes {@code appendfsync everysec}, with which a server with a slow
 *       device may answer up to two seconds before it writes the log. It also includes servers
 *       whose settings cannot be read.
 *   <li><em>Refused</em> at construction: a server before 6.2, a replica, one whose {@code
 *       maxmemory-policy} is {@code allkeys-*}, one on which a key of the store has an expiration,
 *       and one on which the scripts lack rights.
 *   <li><em>Without free memory</em>, a server refuses puts, but still renews, releases and cleans
 *       up. With a {@code volatile-*} policy it first evicts keys with an expiration, which the
 *       store does not have.
 *   <li>A <em>replica</em> refuses all operations: even scripts that only read start with an empty
 *       write. A partitioned master that has been replaced still answers. Sentinel closes the
 *       connections of a master that it demotes, and the client asks the sentinels for the new one.
 *   <li><em>Unknown</em> is the result after a lost connection, after a timeout, and after the
 *       errors {@code READONLY}, {@code LOADING}, {@code MASTERDOWN}, {@code CLUSTERDOWN}, {@code
 *       TRYAGAIN}, {@code BUSY}, {@code NOREPLICAS}, {@code MISCONF} and {@code OOM}. If the client
 *       reconnects within the timeout, it sends pending operations again, which is safe because of
 *       their nonces. It does not send operations after their timeout.
 *   <li>While a cluster moves the <em>slot</em> of a namespace to another server, operations are
 *       unknown ({@code TRYAGAIN}) from the move of its first key to that of its last. If one of
 *       the six keys does not exist, as without values or held entries, this lasts for the whole
 *       move. Leases may expire meanwhile, since they cannot be renewed.
 *   <li><em>Notifications</em> are published by the scripts, and are lost while the listener is
 *       disconnected.
 * </ul>
 *
 * <h2>Cost</h2>
 *
 * <p>One round trip each: claim, refusal, renewal, release, retry, several keys, read, scan,
 * clean-up; two for an applied operation that waits for replicas. With {@code appendfsync always},
 * an applied operation forces one write, shared with concurrent ones; refusals and reads force
 * none. All threads share one connection, and no call holds a lock while it waits.
 *
 * <p>Scripts block the server, so they are bounded: 50 operations, 500 entries in an answer, 500
 * deleted entries, and 100 000 examined entries in a scan for expired ones. A scan by key examines
 * only the entries that it returns.
 *
 * <h2>Limits</h2>
 *
 * <p>Values have up to 256 KiB, since an answer may contain 500 of them. All data are in memory: an
 * entry with a short value and a key of ten bytes takes 570 bytes. A store in a cluster cannot wait
 * for replicas.
 *
 * <p>Sources: Redis documentation, "Scripting with Lua" (atomicity, effects replication), "Redis
 * replication" and WAIT (acknowledged writes that are lost), "Redis persistence", "Redis cluster
 * specification" (hash tags); {@code redis.conf} on {@code appendfsync}; Kleppmann, "How to do
 * distributed locking", 2016 (fencing tokens).
 */
@NullMarked
package dev.synod.stores.redis;

import org.jspecify.annotations.NullMarked;
