/**
 * A linearizable register without a leader, after Attiya, Bar-Noy and Dolev [1], for many writers
 * [2]. The smallest protocol here, and the example of how to write one.
 *
 * <h2>The algorithm</h2>
 *
 * <p>Every member stores a <b>version</b> of each key: a value and the <b>timestamp</b> of its
 * write. Any member can execute a client's operation, in two <b>phases</b>. The first asks all
 * members for their versions, and takes the newest one of a read quorum. A write gives its value a
 * greater timestamp. The second phase stores the new version, or the one that the read found, at a
 * write quorum. A read skips the second phase if a write quorum has its version already.
 *
 * <p>Timestamps are a counter, the number of the writer and how often it had started, so that no
 * two writes have the same.
 *
 * <h2>Assumptions</h2>
 *
 * <ul>
 *   <li>Nodes fail by stopping; what was reported as flushed survives.
 *   <li>Messages may be lost, duplicated, reordered and delayed.
 *   <li>Each read quorum has a member in common with each write quorum.
 *   <li>Clocks matter only for retries.
 * </ul>
 *
 * <h2>Guarantees</h2>
 *
 * <p>Linearizability of reads and writes, also while a minority is down; there is no pause in which
 * a leader is elected. A compare-and-set is not possible: registers do not solve consensus.
 *
 * <h2>Cost</h2>
 *
 * <table>
 *   <caption>With n members</caption>
 *   <tr><th>operation</th><th>messages</th><th>round trips</th><th>fsyncs in a row</th></tr>
 *   <tr><td>write</td><td>4 n</td><td>2</td><td>1</td></tr>
 *   <tr><td>read</td><td>2 n, or 4 n while a write spreads</td><td>1 to 2</td><td>0 to 1</td></tr>
 * </table>
 *
 * <h2>Deviations from the papers</h2>
 *
 * <ul>
 *   <li>Members execute operations for clients; in the papers the clients are members. A write that
 *       a client repeats at another member could take effect twice, so a session belongs to one
 *       member ({@link dev.synod.protocols.store.LocalSessions}).
 *   <li>Timestamps have an incarnation, since a member that restarts may have forgotten a counter
 *       that it used.
 * </ul>
 *
 * <h2>Sources</h2>
 *
 * <ol>
 *   <li>Hagit Attiya, Amotz Bar-Noy, Danny Dolev: Sharing Memory Robustly in Message-Passing
 *       Systems. JACM 1995.
 *   <li>Nancy Lynch, Alexander Shvartsman: Robust Emulation of Shared Memory Using Dynamic
 *       Quorum-Acknowledged Broadcasts. FTCS 1997.
 * </ol>
 */
@NullMarked
package dev.synod.protocols.abd;

import org.jspecify.annotations.NullMarked;
