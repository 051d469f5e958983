/**
 * Multi-Paxos: a leader proposes commands for the slots of a log, and a majority of the voters
 * accepts each before it takes effect (Lamport [1] [2]; Chandra, Griesemer and Redstone [3]; van
 * Renesse and Altinbuken [4]).
 *
 * <h2>The algorithm</h2>
 *
 * <p>A <b>ballot</b> is a round with the number of the node that may propose in it. A node without
 * a leader for one to two election timeouts begins a ballot above all known ones. In <b>phase
 * 1</b>, once for all slots, it asks the others to promise that they accept nothing under a lower
 * ballot, and to send what they have accepted. With the promises of a quorum it is <b>leader</b>.
 * For each slot with accepted proposals it proposes the value with the highest ballot, and for the
 * gaps between them no-ops. For later slots it may propose any value.
 *
 * <p>In <b>phase 2</b> the leader proposes commands in batches, without waiting for answers
 * (pipelining). An acceptor accepts each proposal that no promise forbids, even if it lacks earlier
 * slots, so that a lost message delays no other. What a quorum has accepted is <b>chosen</b>. Nodes
 * apply the commands in the order of the slots; then the leader answers the clients.
 *
 * <p>The others <b>learn</b> from the next message up to which slot all values are chosen. Those
 * that they accepted under the leader's own ballot are the chosen ones; for the rest they ask the
 * leader, which proposes them again ([2], section 2.3). A node that lacks compacted slots gets a
 * <b>snapshot</b>, also as a part of a promise: any node can become leader, however far behind.
 *
 * <p>A <b>configuration</b> is a value like others. It is in force a window of slots after its own
 * ([2], section 3), and the leader fills that window with no-ops. Before a new configuration votes,
 * a quorum of it has promised the leader's ballot and has a snapshot of all before it on disk. The
 * old members are therefore not needed once the change is reported as done. A leader that is no
 * voter any more asks a voter to take over.
 *
 * <p>A linearizable <b>read</b> costs no slot: a quorum answers a round of heartbeats that was sent
 * after the read arrived, and reads that arrive meanwhile share the next. With <b>lease reads</b>
 * there is no round while heartbeats that a quorum answered left less than a lease ago ([3],
 * section 5.2). Weaker reads are answered by any member that has applied what the session has seen.
 * Client sessions make retries harmless; they belong to the store, {@link
 * dev.synod.protocols.store}.
 *
 * <h2>What must be durable before what</h2>
 *
 * <p>A node writes a ballot to disk before it asks others to promise it, and promises and accepted
 * proposals before it reports them. The types of {@code PaxosMessage} declare this, and drivers
 * hold the messages back. A node counts itself when its own disk has confirmed. Every step that
 * writes ends with one sync.
 *
 * <h2>Assumptions</h2>
 *
 * <ul>
 *   <li>Nodes fail by stopping. A minority of the voters may be down.
 *   <li>What was reported as flushed survives. A node that has lost its disk must return with
 *       another id.
 *   <li>Messages may be lost, duplicated, reordered and delayed without bound. They are not forged.
 *   <li>Safety needs no clock, with one exception: lease reads need the rate of every clock to be
 *       within {@code clockDriftPerMillion} of true time, without jumps. Nobody promises a ballot
 *       within an election timeout of hearing from another leader, nor, where leases are in use, of
 *       its own start.
 *   <li>Progress needs messages to be delivered, and disks to answer, well within the election
 *       timeout.
 * </ul>
 *
 * <h2>Guarantees</h2>
 *
 * <p>Linearizability of all operations at that level; the weaker levels for reads that ask for
 * them; each command of a session at most once; and the invariants that {@code PaxosInvariants}
 * checks. {@code NotLeader} and {@code Refused} are answers only to requests that were never
 * proposed.
 *
 * <h2>Cost</h2>
 *
 * <p>With n members, besides heartbeats (2 (n - 1) messages an interval):
 *
 * <table>
 *   <caption>Cost of an operation at the leader</caption>
 *   <tr><th>operation</th><th>messages</th><th>round trips</th><th>fsyncs in a row</th></tr>
 *   <tr><td>write, open session</td><td>2 (n - 1), shared by a batch</td><td>1</td><td>1</td></tr>
 *   <tr><td>linearizable read</td><td>2 (n - 1), shared by all that wait</td><td>1 to 2</td>
 *       <td>0</td></tr>
 *   <tr><td>linearizable read by lease</td><td>0</td><td>0</td><td>0</td></tr>
 *   <tr><td>weaker read at any node</td><td>0</td><td>0</td><td>0</td></tr>
 *   <tr><td>new leader</td><td>2 (n - 1)</td><td>1</td><td>3</td></tr>
 * </table>
 *
 * <h2>Deviations from the papers</h2>
 *
 * <ul>
 *   <li>A node promises its own ballot last, when that makes a quorum. One that was cut off can go
 *       back to the leader it had, instead of unseating it with a higher ballot; [3] lets the
 *       master raise its ballot from time to time for that.
 *   <li>Where leases are in use, a node that has heard from a leader within an election timeout
 *       follows no other, unless it has promised that ballot. A leader that a former configuration
 *       elected must not end the present leader's lease.
 *   <li>A leader that meets a higher ballot begins another after one to two heartbeats, unless it
 *       hears of a new leader.
 *   <li>One change of the configuration is under way at a time, and it is proposed once a quorum of
 *       the new configuration answers.
 *   <li>A snapshot is one message, not chunks.
 *   <li>Sessions expire when others are opened beyond a limit, not by time.
 * </ul>
 *
 * <h2>Sources</h2>
 *
 * <ol>
 *   <li>Leslie Lamport, The Part-Time Parliament, ACM TOCS 16(2), 1998.
 *   <li>Leslie Lamport, Paxos Made Simple, ACM SIGACT News 32(4), 2001.
 *   <li>Tushar Chandra, Robert Griesemer, Joshua Redstone, Paxos Made Live: An Engineering
 *       Perspective, PODC 2007.
 *   <li>Robbert van Renesse, Deniz Altinbuken, Paxos Made Moderately Complex, ACM Computing Surveys
 *       47(3), 2015.
 * </ol>
 */
@NullMarked
package dev.synod.protocols.paxos;

import org.jspecify.annotations.NullMarked;
