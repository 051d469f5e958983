/**
 * Zab, the atomic broadcast of ZooKeeper: a leader broadcasts transactions, and its followers
 * deliver them in the same order (Junqueira, Reed and Serafini [1]; Medeiros [2]; the ZooKeeper
 * service by Hunt et al. [3]).
 *
 * <h2>The algorithm</h2>
 *
 * <p>Time is divided into <b>epochs</b>, each with one leader. A transaction has a <b>zxid</b>: the
 * epoch and a counter. A peer goes through four phases, and returns to the first one when it loses
 * its leader or its quorum:
 *
 * <ol start="0">
 *   <li><b>Election</b>. Each peer votes for the peer with the newest history, by current epoch,
 *       last zxid and id, until a quorum has equal votes. If a quorum already follows a leader, the
 *       peer follows it too.
 *   <li><b>Discovery</b>. Followers send the last epoch that they accepted. The leader chooses a
 *       later one. A peer that accepts it rejects earlier epochs, and follows no other leader in
 *       this one. If a follower of this quorum has a newer history, the leader steps down.
 *   <li><b>Synchronization</b>. The epoch begins with the leader's history. Followers get the
 *       transactions that they lack ({@code Diff}), remove those that the leader does not have
 *       ({@code Trunc}), or get a snapshot ({@code Snap}), and enter the epoch. When a quorum has
 *       entered it, the history is committed.
 *   <li><b>Broadcast</b>. The leader proposes transactions without waiting for acknowledgements,
 *       and commits each that a quorum has on disk. All peers deliver it to their stores.
 * </ol>
 *
 * <p>The counter has 32 bits. A leader that has used it up refuses writes, and steps down when its
 * last transaction is committed, so that a new epoch begins [5].
 *
 * <p>Each peer serves clients in the last phase. Writes go to the leader; the client's peer answers
 * when it delivers the transaction. <b>Reads</b> are answered from the peer's own store, once that
 * contains what the session has seen; eventual reads immediately. A linearizable read, or one with
 * a bound on its age, is preceded by a <b>sync</b>: the leader answers how far the order is
 * committed, after a quorum has answered a ping that was sent since. {@code syncs=unconfirmed}
 * omits the ping, as ZooKeeper does; then neither is guaranteed, since another leader may have been
 * elected. Client <b>sessions</b> make retries harmless; they belong to the store, {@link
 * dev.synod.protocols.store}.
 *
 * <h2>What must be durable before what</h2>
 *
 * <p>A peer writes an epoch to disk before it proposes or acknowledges it. It writes the initial
 * history with the current epoch, in one record, and each transaction before it acknowledges them.
 * The types of {@code ZabMessage} declare this. A leader follows itself: its own acknowledgements
 * are messages too, which are sent when its disk has the writes.
 *
 * <h2>Assumptions</h2>
 *
 * <ul>
 *   <li>Nodes fail by stopping, a minority of the voters at a time. What was reported as flushed
 *       survives. A peer that has lost its disk must not return with the same id.
 *   <li>Messages may be lost, duplicated, reordered and delayed without bound.
 *   <li>Safety needs no clock. Progress needs messages and disks to answer well within the election
 *       timeout.
 * </ul>
 *
 * <h2>Guarantees</h2>
 *
 * <p>Linearizable writes, and reads at the level that they ask for; each command of a session at
 * most once; and the invariants that {@code ZabInvariants} checks, the properties of the paper
 * among them. {@code NotLeader} and {@code Refused} are answers only to requests without an effect.
 * A client that waits for a write when its peer loses the leader gets no answer, since the write
 * may still be committed.
 *
 * <h2>Cost</h2>
 *
 * <p>With n voters, besides pings (2 (n - 1) messages an interval); {@code ZabManualTest} counts
 * all but the round trips and fsyncs of a new leader:
 *
 * <table>
 *   <caption>Cost of an operation</caption>
 *   <tr><th>operation</th><th>messages</th><th>round trips</th><th>fsyncs in a row</th></tr>
 *   <tr><td>write, open session, at the leader</td><td>3 (n - 1)</td><td>1</td><td>1</td></tr>
 *   <tr><td>the same at a follower</td><td>3 (n - 1) + 1</td><td>2</td><td>1</td></tr>
 *   <tr><td>linearizable read at the leader</td><td>2 (n - 1), shared by all that wait</td>
 *       <td>1</td><td>0</td></tr>
 *   <tr><td>the same at a follower</td><td>2 more</td><td>2</td><td>0</td></tr>
 *   <tr><td>weaker read</td><td>0</td><td>0</td><td>0</td></tr>
 *   <tr><td>new leader, after the election</td><td>6 (n - 1)</td><td>3</td><td>3</td></tr>
 * </table>
 *
 * <h2>Deviations from the papers and from ZooKeeper</h2>
 *
 * <ul>
 *   <li>The members are fixed: no reconfiguration, and no transfer of leadership. Observers follow,
 *       acknowledge and count in no quorum.
 *   <li>The papers assume connections that neither lose nor reorder. Here zxids tell a follower
 *       what is missing, and pings a leader what to send again.
 *   <li>{@code NewLeader} brings the initial history with it, as in [1]; in ZooKeeper that comes in
 *       messages of its own before, and may reach the disk apart from the epoch [4].
 *   <li>A transaction holds the command of the client, not what the leader computed from it: the
 *       store is deterministic.
 *   <li>A sync asks a quorum. [3] has the leader commit a transaction instead, or rely on one that
 *       is pending; but that may have been acknowledged by followers who have left since.
 *   <li>A leader gives up when a follower has accepted a later epoch, which could not join
 *       otherwise.
 *   <li>ZooKeeper's leader steps down at the write that finds the counter used up, without waiting
 *       for the commit of earlier ones.
 * </ul>
 *
 * <h2>Sources</h2>
 *
 * <ol>
 *   <li>Flavio Junqueira, Benjamin Reed, Marco Serafini, Zab: High-performance broadcast for
 *       primary-backup systems, DSN 2011.
 *   <li>André Medeiros, ZooKeeper's atomic broadcast protocol: Theory and practice, 2012.
 *   <li>Patrick Hunt et al., ZooKeeper: Wait-free coordination for Internet-scale systems, USENIX
 *       ATC 2010.
 *   <li>ZOOKEEPER-4643, 4646 and 3911: committed transactions that are lost since a follower
 *       entered the epoch, or acknowledged it, before their disk had the history.
 *   <li>ZOOKEEPER-1277: servers stop serving when the lower 32 bits of the zxid roll over.
 * </ol>
 */
@NullMarked
package dev.synod.protocols.zab;

import org.jspecify.annotations.NullMarked;
