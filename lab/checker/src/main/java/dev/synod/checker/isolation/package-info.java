/**
 * Isolation of transactions: which levels a history of transactions satisfies.
 *
 * <pre>{@code
 * TransactionHistory history = TransactionHistory.of(calls, Value.NIL); // or by its builder()
 * var checker = new IsolationChecker(Isolation.SNAPSHOT_ISOLATION);
 * switch (checker.judge(history, Budget.STANDARD).verdict()) {
 *   case Verdict.Holds holds -> ...
 *   case Verdict.Violated(Witness witness) -> System.out.println(witness.explanation());
 *   case Verdict.Unknown(String reason, Verdict.Effort effort) -> ... // proves nothing
 * }
 * }</pre>
 *
 * <h2>What a history shows</h2>
 *
 * All writes of a key must have different values, so that a read shows which transaction it read
 * from. A read of a list also shows the order of all versions up to that one. The order of unread
 * appends is unknown, and so is the order of the versions of a register. A transaction of unknown
 * outcome counts as committed if a committed transaction read from it, otherwise as aborted. A
 * transaction's own appends at the end of a list that it reads do not show the order of versions.
 *
 * <h2>How levels are decided</h2>
 *
 * <ul>
 *   <li>Read uncommitted and read committed: the known dependencies have no cycle (Adya 1999);
 *       strongly connected components, in linear time.
 *   <li>Monotonic atomic view, read atomic and causal: the writes that a read must see order the
 *       writers, and this order has no cycle (Biswas and Enea, OOPSLA 2019). The time is that of
 *       AWDIT (Møldrup and Pavlogiannis, PLDI 2025): about n √n for n operations, and n k for
 *       causal with k sessions.
 *   <li>Prefix, snapshot isolation, serializability and their variants: an order of the events of
 *       transactions exists. If lists show all orders of versions, this holds exactly if the
 *       dependencies have no cycle of the level's kind, which takes linear time. Otherwise the
 *       order of versions is searched: for registers, and under snapshot isolation also for unread
 *       appends. The search first adds orders without an alternative (pruning as in PolySI, VLDB
 *       2023). Then it takes a likely order of all events and corrects it where it contradicts
 *       reads. If that fails, it tries all orders depth first. The problem is NP-complete; if the
 *       budget runs out, the verdict is unknown. Stronger levels, with the order of sessions and of
 *       real time, are tried first: they leave fewer choices, and a history that satisfies them
 *       satisfies the weaker level.
 * </ul>
 *
 * <p>The witness of a violation is a cycle with a reason for each step. If the search failed
 * without a cycle, the witness is a set of transactions that no order explains. If a level holds, a
 * {@link dev.synod.checker.isolation.Schedule} shows it.
 *
 * <h2>Limits</h2>
 *
 * Reads are of single items, without predicates, so repeatable read is the same as serializability.
 * Without the order of sessions, the pruning works only for histories of up to a few thousand
 * transactions. A history has at most 2^27 transactions.
 */
@NullMarked
package dev.synod.checker.isolation;

import org.jspecify.annotations.NullMarked;
