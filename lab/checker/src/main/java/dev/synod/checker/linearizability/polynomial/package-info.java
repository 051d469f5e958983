/**
 * Linearizability in polynomial time, for histories whose values show which write each read saw.
 *
 * <p>Each algorithm decides one data type, for histories that meet its conditions. If a history
 * does not meet them, or the algorithm cannot decide it, the finding is {@code Undecided} and the
 * caller has to search. Findings are verified: the algorithm executes an order before it returns
 * it, and the caller should verify that the calls of a violation are not linearizable.
 *
 * <table>
 *   <caption>The algorithms</caption>
 *   <tr><th>type</th><th>conditions</th><th>cost</th></tr>
 *   <tr><td>register, cas-register, kv</td><td>no value written twice, nor the initial one; no
 *       append</td><td>n log n</td></tr>
 *   <tr><td>queue</td><td>no value enqueued twice</td><td>n log n</td></tr>
 *   <tr><td>stack</td><td>no value pushed twice</td><td>n log n</td></tr>
 *   <tr><td>priority-queue</td><td>no value inserted twice</td><td>n log n</td></tr>
 *   <tr><td>set</td><td>no removals; each value added once; each read returns all
 *       elements</td><td>size of the reads</td></tr>
 *   <tr><td>bank</td><td>few sets of transfers explain the difference between two reads</td>
 *       <td>nearly linear; gives up where that takes long</td></tr>
 * </table>
 *
 * <h2>Time</h2>
 *
 * <p>Invocations and completions have distinct positions, from 0. A call of unknown outcome
 * completes after all others. Operations take effect between two positions, in a <em>gap</em>: gap
 * {@code p} is after position {@code p}. A call from position {@code f} to position {@code t} may
 * take effect in the gaps from {@code f} to {@code t - 1}.
 *
 * <h2>Sources</h2>
 *
 * <ol>
 *   <li>Gibbons and Korach, "Testing Shared Memories", SIAM J. Computing 1997, section 4: registers
 *       in which each read identifies its write.
 *   <li>Bouajjani, Emmi, Enea and Hamza, "On Reducing Linearizability to State Reachability",
 *       Information and Computation 2018: bad patterns of queues and stacks.
 *   <li>Lee and Mathur, "Efficient Decrease-and-Conquer Linearizability Monitoring", 2024
 *       (arXiv:2410.04581): removing values one by one.
 *   <li>Abdulla et al., "Efficient Linearizability Monitoring", PLDI 2025, with counterexamples to
 *       earlier proofs. The classes here therefore contain the proofs of their algorithms.
 * </ol>
 */
@NullMarked
package dev.synod.checker.linearizability.polynomial;

import org.jspecify.annotations.NullMarked;
