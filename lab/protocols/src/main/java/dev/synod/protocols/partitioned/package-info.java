/**
 * A partitioned store: several groups of replicas, among which the keys are divided and moved while
 * clients are served. The exercise of MIT 6.5840 [1], with the parts that MongoDB [2] and Redis
 * Cluster [3] have.
 *
 * <h2>The algorithm</h2>
 *
 * <p>Each key is in a <b>slot</b>, by its hash. A <b>group</b> is some of the cluster's nodes that
 * run {@link dev.synod.protocols.raft Raft}, unchanged, and keeps the content of its slots and a
 * <b>claim</b> to each: that it has the slot since a certain move, or gave it away by one. The
 * first group also keeps the <b>table</b>, which says who has which slot.
 *
 * <p>A client asks any node. That node remembers the last known owner of the slot, and sends that
 * group a command with the claim that it expects. The claim is checked when the command is applied,
 * since it could change after a check at the proposal. If it differs, the command has no effect,
 * and the node reads the table and asks another group. A stale table therefore costs only time.
 *
 * <p>Slots move one after the other. The node that leads the table carries out a <b>move</b>:
 *
 * <ol>
 *   <li>It <em>begins</em>: the table has the move, and the new group as owner of the slot.
 *   <li>The old group <em>freezes</em> the slot: it changes its claim and returns the content, in
 *       one command. What comes later in its log is refused, so that the content is final.
 *   <li>The new group <em>takes</em> the slot: it writes the content and its claim, in one command.
 *   <li>The old group <em>releases</em> the slot: it removes the content.
 *   <li>The table has the move as done.
 * </ol>
 *
 * <p>Each step is conditional on the result of the previous one, and the numbers of moves are
 * unique. A step that is repeated, delayed, or taken by two nodes therefore has one effect. A new
 * leader of the table continues an incomplete move.
 *
 * <p>A client's session belongs to the node that opened it ({@link
 * dev.synod.protocols.store.LocalSessions}), and the node has a session of its own at each group.
 * It repeats a command at the same group until that has answered, and gives it to another group
 * only if the answer says that it was refused. A write therefore has one effect even if its slot
 * moves, and sessions do not move.
 *
 * <p>A read asks a group how far its log was committed, by Raft's read index, and reads key and
 * claim from one copy that has applied that index. Reads that ask for less, of one key, may use the
 * nearest copy as it is, if it has what the session has seen: of each slot the last move and
 * position ({@code SessionVersions}).
 *
 * <h2>Assumptions</h2>
 *
 * <p>Those of Raft, for each group. A group that has lost its majority keeps its slots, and a slot
 * that is on its way to or from it waits.
 *
 * <h2>Guarantees</h2>
 *
 * <p>Linearizability of all operations on single keys, compare-and-set included, while slots move;
 * a group serves a slot only after the one that had it gave it away; and a move that was begun
 * ends, once the groups that it concerns have leaders. With {@code reads} set to {@code nearest}
 * any copy answers any read, as with MongoDB's read preference of that name [4]: sessions see their
 * own writes and do not go back, and no more is promised.
 *
 * <h2>Cost</h2>
 *
 * <table>
 *   <caption>With groups of c copies</caption>
 *   <tr><th>operation</th><th>messages</th><th>round trips</th><th>fsyncs in a row</th></tr>
 *   <tr><td>write</td><td>2 c</td><td>2; 1 at the group's leader</td><td>1</td></tr>
 *   <tr><td>read</td><td>2 c</td><td>2; 1 at the group's leader</td><td>0</td></tr>
 *   <tr><td>relaxed read</td><td>0 to 2</td><td>0 to 1</td><td>0</td></tr>
 *   <tr><td>first operation after a move that the node did not hear of</td><td>4 c more</td>
 *       <td>4 more</td><td>1 more</td></tr>
 *   <tr><td>move</td><td>16 c</td><td>16</td><td>5</td></tr>
 * </table>
 *
 * <p>A slot is not served for about two writes in a row, from when the old group has frozen it
 * until the new one has taken it. Each group has heartbeats of its own.
 *
 * <h2>What real stores do</h2>
 *
 * <ul>
 *   <li>MongoDB copies most of a chunk while it is written to, then the rest while writes wait [2].
 *       Here all of a slot goes in one command, so slots have to be small.
 *   <li>In MongoDB a group checks the version of a request when it arrives [2]; TiKV does so again
 *       when it applies the command [5], as this store does.
 *   <li>Redis Cluster moves key by key and sends clients from one node to the other (ASK). Its
 *       nodes agree on no log, and acknowledged writes can be lost [3].
 *   <li>CockroachDB, YugabyteDB and TiKV make each range a group of its own, and move it by
 *       changing the group's members [6], which is what Raft's reconfiguration does.
 *   <li>Operations of several keys are refused. Redis Cluster has them within one slot [3].
 *   <li>Here slots move in turn and at intervals, so that each run has moves; real stores move them
 *       by load.
 * </ul>
 *
 * <h2>Sources</h2>
 *
 * <ol>
 *   <li>MIT 6.5840, Distributed Systems Engineering, Lab 5: Sharded Key/Value Service, 2025.
 *   <li>MongoDB, Sharding Internals: Shard versioning; The live migration protocol; Orphaned range
 *       deletion ({@code src/mongo/db/s/README.md}).
 *   <li>Redis, Cluster specification: Write safety; Redirection and resharding; Implemented subset.
 *   <li>MongoDB Manual, Read Preference.
 *   <li>TiKV, {@code raftstore}: {@code ApplyDelegate.exec_raft_cmd} checks the region epoch.
 *   <li>CockroachDB, Architecture, Replication Layer.
 * </ol>
 */
@NullMarked
package dev.synod.protocols.partitioned;

import org.jspecify.annotations.NullMarked;
