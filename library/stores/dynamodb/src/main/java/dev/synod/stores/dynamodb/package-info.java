/**
 * A coordination store in a table of Amazon DynamoDB. It is tested against dynalite, an open
 * implementation of the protocol, and <b>was not tried on the real service</b>. What this page says
 * about durability, indexes and throughput follows Amazon's documentation.
 *
 * <pre>{@code
 * Settings settings = Settings.in("synod").withNamespace("orders");
 * DynamodbStore.createSchema(client, settings); // once
 * try (DynamodbStore store = DynamodbStore.over(client, settings)) {
 *   DistributedLock.over(store).run("stock", () -> refill());
 * }
 * }</pre>
 *
 * <h2>Entries</h2>
 *
 * <p>An entry is an item with the namespace as its partition key and the key as its sort key. An
 * operation reads the item consistently, decides, and writes on the condition that the item has not
 * changed; if it has, the operation decides again. Two global indexes order the items by the end of
 * the lease and by the end of the retention.
 *
 * <p>A revision is the greater of the last one plus one, and the clock in microseconds. Before a
 * clean-up deletes entries, it raises the <em>floor</em>, an item of its own, to their greatest
 * revision. A new key first gets a placeholder; then the store reads the floor, and replaces this
 * very placeholder by an entry above the floor. A placeholder counts as no entry, and a clean-up
 * deletes it after a minute. Do not enable Time to Live, which would delete entries without raising
 * the floor.
 *
 * <h2>The clock</h2>
 *
 * <p>Conditions cannot refer to a clock. The store takes the time from the header {@code Date} of
 * the read by which it decides, so the clocks of clients do not matter. The header has whole
 * seconds. Each lease is therefore stored with a margin of two seconds: one for the header, and one
 * by which the clocks of Amazon's servers may differ. Others can take over one to three seconds
 * after the lease that was asked for. {@link dev.synod.patterns.store.Entry#leaseLeft} leaves the
 * margin out, and is one microsecond during it. If the servers' clocks differ by more, leases may
 * end early, and fencing tokens protect the resource. Revisions and atomicity need no clock.
 *
 * <h2>Guarantees</h2>
 *
 * <ul>
 *   <li><em>Linearizable and durable</em> in one region. A global table is refused, since by
 *       default each region tests conditions on its own copy. Do not put DAX or a proxy that sets
 *       {@code Date} in front of the table.
 *   <li><em>Writes are sent once</em>, whatever the client's retry strategy is; reads use it. After
 *       a timeout or throttling the outcome is unknown, and the patterns repeat the operation. Use
 *       an HTTP client that repeats nothing by itself, such as the SDK's default one.
 *   <li><em>A scan is not a snapshot.</em> A scan by key shows all that was acknowledged before it
 *       began. A scan for expired entries reads each entry from the table, but may miss some for as
 *       long as the index is behind.
 *   <li>There are no notifications, so waiters poll, and no operations on several keys.
 * </ul>
 *
 * <h2>Cost</h2>
 *
 * <table>
 *   <caption>Requests, one after the other; the indexes add to the price of writes</caption>
 *   <tr><th>operation</th><th>reads</th><th>writes</th></tr>
 *   <tr><td>put of a new key</td><td>2</td><td>2</td></tr>
 *   <tr><td>any other operation that is applied</td><td>1</td><td>1</td></tr>
 *   <tr><td>refusal, read, scan by key of up to 1 MB</td><td>1</td><td>0</td></tr>
 *   <tr><td>scan that finds n due entries</td><td>2 + n, and 1 for each 500 due entries with other
 *   prefixes</td><td>0</td></tr>
 *   <tr><td>clean-up that deletes n entries</td><td>2</td><td>1 + n</td></tr>
 * </table>
 *
 * <h2>Limits</h2>
 *
 * <p>A value has up to 384 KiB, and a renewal writes it again. A partition takes 1,000 write units
 * a second. All writes of a namespace go to one partition key of each index, and a change there
 * takes two units, so plan for at most 500 writes a second in a namespace.
 */
@NullMarked
package dev.synod.stores.dynamodb;

import org.jspecify.annotations.NullMarked;
