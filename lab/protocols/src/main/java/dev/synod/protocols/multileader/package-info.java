/**
 * Multi-leader replication: every region serves reads and writes alone, and replicates to the
 * others asynchronously.
 *
 * <h2>The algorithm</h2>
 *
 * <p>The member that receives a write sends it as an <b>update</b> to all members of its region,
 * including itself, and answers when a write quorum of them has it on disk. Then it sends the
 * update to the members of the other regions. A read asks all members of the region, and returns
 * the joined states of a read quorum. A region consists of the members that share it in {@link
 * dev.synod.core.protocol.Deployment#place}; a quorum is at most all of them.
 *
 * <p>Updates are named by their <b>origin</b> and a counter. A vector clock says which ones a
 * member has: of each origin all up to a counter. An update carries the clock of its session, and a
 * member stores and acknowledges it only after all updates in that clock (causal delivery [1]).
 * Updates are visible when they are on disk. The visible updates of a member are therefore causally
 * closed, also after a crash.
 *
 * <p>A key's <b>state</b> is a conflict-free replicated data type [10]: it depends on the updates
 * that a member has, not on their order, and two states can be joined. The option {@code conflicts}
 * selects the type:
 *
 * <ul>
 *   <li>{@code last-writer}: a register with the write of the greatest time. Times are of hybrid
 *       logical clocks [2], ties are settled by the origin.
 *   <li>{@code keep}: all values that no later writer had seen. A read returns several as a
 *       sequence, in the same order everywhere.
 *   <li>{@code merge}: {@code content=sets} with {@code add} and {@code remove}, where a removal
 *       takes away the additions that it has seen and nothing else (add wins [3]), or {@code
 *       content=counters} with {@code add}.
 * </ul>
 *
 * <p>Messages may be lost. In each <b>round</b> a member sends its clock to another one, each in
 * turn. If that one had more updates a round ago, it answers with the states of the keys that they
 * concern, and with its own clock; the member stores both at once. This needs no log of updates, so
 * the cost of a long absence depends only on the number of changed keys. Removed elements leave no
 * tombstones: an update that is in the clock and not in the state was removed [3].
 *
 * <h2>Sessions</h2>
 *
 * <p>A token holds the clock of the updates that the session has seen, and the greatest time among
 * them. A read below linearizable and above eventual is answered when the quorum or this member has
 * these updates; a write starts when this member has them. After an election timeout the operation
 * is refused, and the client may ask another region: this is the cost of the guarantee in
 * availability. Eventual operations do not wait.
 *
 * <p>An update that was not acknowledged may be read where its only copy is, and be lost with that
 * disk. A session that has seen it cannot be served any more; it expires after ten election
 * timeouts without any message of the update's origin.
 *
 * <h2>Assumptions</h2>
 *
 * <ul>
 *   <li>Nodes fail by stopping; what was reported as flushed survives.
 *   <li>Messages may be lost, duplicated, reordered and delayed.
 *   <li>Clocks may be arbitrarily wrong. They only decide which of two concurrent writes wins.
 *   <li>If a region loses all disks, updates that have not reached other regions are lost.
 * </ul>
 *
 * <h2>Guarantees</h2>
 *
 * <table>
 *   <caption>Guarantees for clients</caption>
 *   <tr><th>conflicts</th><th>levels</th></tr>
 *   <tr><td>last-writer</td><td>causal convergence and all session guarantees; eventual
 *       consistency</td></tr>
 *   <tr><td>merge</td><td>the same, causal memory and PRAM</td></tr>
 *   <tr><td>keep</td><td>eventual consistency</td></tr>
 * </table>
 *
 * <p>All with any quorums. Members with the same updates show the same at once (strong
 * convergence). Clocks that are off by hours change nothing about it, since the time of a write is
 * later than all that its session has seen. Where the last writer wins, causal memory and PRAM do
 * not hold: a session's own write can lose against one that was written before and arrives later.
 *
 * <p>No operation depends on the current value: members refuse a compare-and-set, and an invariant
 * over several values can break where two regions change one value each.
 *
 * <h2>Cost</h2>
 *
 * <p>With r members in the region and n in all:
 *
 * <table>
 *   <caption>Cost of an operation</caption>
 *   <tr><th>operation</th><th>messages</th><th>round trips</th><th>fsyncs in a row</th></tr>
 *   <tr><td>write</td><td>2 r, then n - r</td><td>1 within the region</td><td>1</td></tr>
 *   <tr><td>read</td><td>2 r</td><td>1 within the region</td><td>0</td></tr>
 *   <tr><td>round</td><td>1 to 2 a member</td><td></td><td>0 to 1</td></tr>
 * </table>
 *
 * <p>A clock has an entry of 16 bytes for each start of a member after which it took writes.
 *
 * <h2>What manuals of engines warn of</h2>
 *
 * <ul>
 *   <li>EDB Postgres Distributed [4]: with clocks that differ the wrong change can win. Here that
 *       happens only between concurrent changes; with plain clocks a change can also lose against
 *       one that its writer had seen.
 *   <li>DynamoDB global tables [5]: a strongly consistent read returns the latest version of its
 *       own region.
 *   <li>Redis Active-Active [6]: a removal removes only what it has seen.
 *   <li>CouchDB [7]: a conflict remains until a client resolves it; it shows one of the versions,
 *       and here a read returns all.
 *   <li>Cosmos DB [8]: a session's token works in another region only once that region has caught
 *       up.
 * </ul>
 *
 * <h2>Deviations</h2>
 *
 * <ul>
 *   <li>Engines ship logs, and have to keep them for a member that is away. Postgres does so until
 *       the disk is full, unless it is told a limit.
 *   <li>Riak [9] begins a new actor for a key when it may have forgotten updates of it. Here each
 *       start of a member is an origin of its own.
 *   <li>Siblings are single dots with the clock of the whole key, and not a dotted version vector
 *       set: with that, a session that writes twice without reading makes a conflict with itself.
 *   <li>The states that a member lacks are one message, not chunks.
 *   <li>A write that a client repeats at another member could take effect twice, so a session
 *       writes at one member only ({@link dev.synod.protocols.store.LocalSessions}).
 * </ul>
 *
 * <h2>Sources</h2>
 *
 * <ol>
 *   <li>Mustaque Ahamad et al.: Causal Memory: Definitions, Implementation, and Programming.
 *       Distributed Computing 1995.
 *   <li>Sandeep Kulkarni et al.: Logical Physical Clocks. OPODIS 2014.
 *   <li>Annette Bieniusa et al.: An Optimized Conflict-free Replicated Set. arXiv 1210.3368, 2012.
 *   <li>EDB Postgres Distributed: Preparing your cluster for conflicts; Conflict detection.
 *   <li>Amazon DynamoDB Developer Guide: Multi-Region eventual consistency.
 *   <li>Redis Software: Active-Active databases, Sets, Strings, Causal consistency.
 *   <li>CouchDB: Replication and conflict model.
 *   <li>Azure Cosmos DB: Session consistency; Azure SDK for Java, pull request 38003.
 *   <li>basho/riak_kv, issue 679 and pull request 1094: causal histories must not be used again.
 *   <li>Marc Shapiro et al.: Conflict-free Replicated Data Types. SSS 2011.
 * </ol>
 */
@NullMarked
package dev.synod.protocols.multileader;

import org.jspecify.annotations.NullMarked;
