/**
 * Leaderless replication, as in Dynamo [1], Cassandra [2], ScyllaDB [3] and Riak [4]: any member
 * accepts any operation, and waits for a configurable number of copies.
 *
 * <h2>The algorithm</h2>
 *
 * <p>N members store a key, its <b>copies</b>: the first N of its <b>preference list</b>, the order
 * in which members follow the key's partition on a ring. The member that a client asks is the
 * <b>coordinator</b>. It sends the operation to all copies, and answers when R copies have sent
 * their versions, or W copies have the write on disk.
 *
 * <p>Copies receive writes in any order, so each key has a <b>version</b> that can be merged with
 * others. With {@code last-writer} it is the value with the latest timestamp of a coordinator's
 * clock; all others are forgotten, acknowledged or not. With {@code hybrid-clocks} a timestamp is
 * greater than all that the coordinator knows and the session has seen. With {@code keep} it is a
 * dotted version vector set: a write replaces the values that its session had read, and all others
 * remain as <b>siblings</b>; a read returns all of them.
 *
 * <p>Copies that missed a write get it in three ways. <b>Read repair</b>: a read that finds copies
 * that differ sends them the newest version; if it is {@code blocking}, the client is answered when
 * N - R + 1 copies have it, so that no later read can miss it. <b>Hinted handoff</b>: a coordinator
 * keeps an acknowledged write for the copies that have not confirmed it, and sends it after the
 * next message from them. <b>Anti-entropy</b>: regularly two members compare digests of the keys
 * that both store, of partitions first, then of ranges, then of keys, and exchange what differs.
 *
 * <p>With {@code sloppy} quorums, the members that follow the copies in the preference list stand
 * in for those that do not answer, keep what is written for them, and answer reads with it. In W a
 * copy and the member that stands in for it count as one.
 *
 * <p>With the quorums {@code local}, only copies in the coordinator's region count, and a majority
 * of them has to answer; with {@code each}, a write needs a majority in each region.
 *
 * <p>A deletion is the write of a <b>tombstone</b>. Copies forget it after a grace time.
 *
 * <h2>What must be durable before what</h2>
 *
 * <p>A copy confirms a write when it is on its disk, and returns only versions on its disk, so that
 * a crash removes nothing that was read. If siblings are kept, a coordinator sends a write only
 * when it is on its own disk, since a coordinator that forgot an event would use it for another
 * write (Riak, [5]). A member serves no client before the record of its start is durable.
 *
 * <h2>Assumptions</h2>
 *
 * <ul>
 *   <li>Members fail by stopping; what was reported as flushed survives.
 *   <li>Messages may be lost, duplicated, reordered and delayed.
 *   <li>No guarantee depends on clocks. They only decide which of two writes wins.
 *   <li>No member is away for longer than the grace time of deletions. Some seeds draw a grace time
 *       of a second or none; deleted values may then come back. With less than a day, only eventual
 *       consistency is promised.
 * </ul>
 *
 * <h2>Guarantees</h2>
 *
 * <table>
 *   <caption>Guarantees besides eventual consistency</caption>
 *   <tr><th>configuration</th><th>guarantees for clients</th></tr>
 *   <tr><td>R + W &gt; N or {@code each}, without {@code sloppy}</td><td>read your writes</td></tr>
 *   <tr><td>the same with blocking read repair</td>
 *       <td>all four session guarantees, for clients that ask for them</td></tr>
 *   <tr><td>the same with hybrid clocks</td><td>causal convergence</td></tr>
 *   <tr><td>{@code keep}</td>
 *       <td>a value is replaced only by a client that had read it</td></tr>
 *   <tr><td>R + W &lt;= N, {@code local}, {@code sloppy}</td><td>nothing more</td></tr>
 * </table>
 *
 * <p>None is linearizable. With R + W &gt; N, a write is lost though it was acknowledged if an
 * earlier one has a timestamp of a clock that was ahead; and without blocking read repair a read
 * during a write may return the new value, and the next one the old value. A write without an
 * answer may have reached one copy, and appear later. Causal consistency fails with plain clocks,
 * since a session's own write may be lost to one that it had read before.
 *
 * <h2>Cost</h2>
 *
 * <table>
 *   <caption>Of an operation on N copies</caption>
 *   <tr><th>operation</th><th>messages</th><th>round trips</th><th>fsyncs in a row</th></tr>
 *   <tr><td>write</td><td>2 N</td><td>1</td><td>1; 2 where conflicts are kept</td></tr>
 *   <tr><td>read</td><td>2 N</td><td>1</td><td>0</td></tr>
 *   <tr><td>read of copies that differ</td><td>2 more for each that is behind</td>
 *       <td>1, blocking: 2</td><td>0, blocking: 1</td></tr>
 * </table>
 *
 * <p>A comparison of two members that hold the same is one message of 256 bytes.
 *
 * <h2>Deviations from real engines</h2>
 *
 * <ul>
 *   <li>Cassandra asks one copy for the value and others for digests, and no more than it needs.
 *       Here all copies answer in full.
 *   <li>Cassandra refuses at once if it considers too many copies down. Here an operation waits.
 *   <li>Cassandra's {@code commitlog_sync: periodic} acknowledges before the disk has a write.
 *   <li>Cassandra's blocking read repair waits for the copies that were asked; with R = 1 it finds
 *       no difference, and reads may go back. Here a client that asks for monotonic reads waits.
 *   <li>A version is one value; Cassandra has a timestamp for each column.
 *   <li>Cassandra and Riak forget hints after some hours. Here there is a limit on their number; a
 *       stand-in does not confirm a write that it cannot keep.
 *   <li>Dynamo asks the first N healthy members at once. Here others are asked when a copy has not
 *       answered for a while.
 *   <li>Comparisons go on all the time, in small steps. Cassandra needs an operator who runs repair
 *       within the grace time.
 *   <li>Riak sends a write to a copy, which issues it. Here the coordinator issues it, and keeps
 *       the key's siblings even if it is no copy. A session's own write belongs to its context only
 *       if nothing else of that coordinator is unread.
 *   <li>A client that repeats a write has it carried out once, by the member where its session
 *       lives; repeated elsewhere it would get a new timestamp, and might replace what was written
 *       in between.
 * </ul>
 *
 * <h2>Sources</h2>
 *
 * <ol>
 *   <li>Giuseppe DeCandia et al.: Dynamo: Amazon's Highly Available Key-value Store. SOSP 2007.
 *   <li>Apache Cassandra documentation: Dynamo; Hints; Read repair; Tombstones.
 *   <li>ScyllaDB, issue 3560: automatic protection against resurrection of deleted data.
 *   <li>Riak KV documentation: Eventual Consistency; Causal Context; Conflict Resolution.
 *   <li>Riak KV, issue 679: a vnode that forgot its counter loses data.
 *   <li>Paulo Sérgio Almeida et al.: Scalable and Accurate Causality Tracking for Eventually
 *       Consistent Stores. DAIS 2014: dotted version vector sets.
 *   <li>Kyle Kingsbury: Jepsen: Cassandra; The trouble with timestamps. aphyr.com, 2013.
 * </ol>
 */
@NullMarked
package dev.synod.protocols.leaderless;

import org.jspecify.annotations.NullMarked;
