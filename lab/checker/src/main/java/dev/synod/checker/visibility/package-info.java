/**
 * The session guarantees, PRAM and the causal models on sets and counters, as replicated stores
 * keep them: copies that take additions and removals at any time, and merge.
 *
 * <h2>What is decided</h2>
 *
 * <p>An answer shows what its operation had seen. So a guarantee is decided as the existence of
 * <em>views</em> [1]: for each operation the set of those additions and removals that it sees, none
 * of which its own session makes only later. A view explains an answer if
 *
 * <ul>
 *   <li>all that the answer shows was added in the view, and no removal in it had removed it;
 *   <li>all that the answer lacks was not added in the view, or a removal in it may have removed
 *       it.
 * </ul>
 *
 * <p>A removal removes what its client had seen (observed-remove [2]; an addition that it had not
 * seen wins): a value that its session had added or been shown before, or that it says it removed.
 * A store whose copies decide what was seen keeps that only if a client stays at one copy. Of any
 * other removal each answer may assume that it removed the value or that it did not, unless the
 * same session added the value later. What was there at first is in every view.
 *
 * <p>The guarantees differ in what a view has at least:
 *
 * <table>
 *   <caption>What is in the view of an operation</caption>
 *   <tr><th>guarantee</th><th>at least</th></tr>
 *   <tr><td>read-your-writes</td><td>the earlier updates of its session</td></tr>
 *   <tr><td>monotonic-reads</td><td>the earlier views of its session</td></tr>
 *   <tr><td>monotonic-writes</td><td>for each addition that its session has been shown: the updates
 *     that came before that addition in their session</td></tr>
 *   <tr><td>writes-follow-reads</td><td>for each addition that its session has been shown: the
 *     additions that the session which made it had been shown before, and so on from
 *     these</td></tr>
 *   <tr><td>pram</td><td>the earlier updates and views of its session; for each update in it the
 *     earlier ones of that one's session</td></tr>
 *   <tr><td>causal, causal-memory, causal-convergence</td><td>the earlier updates and views of its
 *     session; for each update in it all that comes before that causally</td></tr>
 * </table>
 *
 * <p>The causal order has in it the order of each session, each addition before the operations that
 * were shown it, and a removal before an operation that found a value gone after its session had
 * seen it, if there is no other removal that may have been the reason. The three causal models
 * differ in who orders conflicting writes; here nothing conflicts but an addition and a removal,
 * and that the type decides. So they are one.
 *
 * <p>These are the guarantees that package {@code register} checks on registers, with one
 * difference: a set shows all that it has at once, so here already one read can break monotonic
 * writes or writes-follow-reads. Real time plays no part. An update of unknown outcome is in the
 * views that need it, and in no others.
 *
 * <h2>Sets</h2>
 *
 * <p>Each value may be added to a key once. What was added more than once is left out: a violation
 * that is found without it is one, and if there is none the verdict is unknown. An addition that
 * returned false added nothing. Nil counts as an empty set.
 *
 * <h2>Counters</h2>
 *
 * <p>A count shows the additions that make it up, if each number that was added to its key is
 * greater than all smaller ones together, signs aside: different powers of two, for instance. Then
 * a counter is a set of additions. Other counters are checked by bounds if nothing negative is
 * added: a count is not less than what its session had added, or had been told before. If all
 * additions are of one number, that decides read-your-writes and monotonic reads; otherwise the
 * verdict is unknown unless a bound is broken.
 *
 * <h2>How</h2>
 *
 * <p>With n operations and k sessions, besides the time to read the answers once: read-your-writes
 * and monotonic reads take O(n); monotonic writes and writes-follow-reads O(n k); PRAM O(n k), from
 * the greatest views that the answers allow; the causal models O(n k²) at worst, and 4 n k bytes.
 * Witnesses are minimal: without any of their values or answers, the rest is no violation.
 *
 * <h2>Sources</h2>
 *
 * <ol>
 *   <li>Burckhardt, Gotsman, Yang, Zawirski, "Replicated Data Types: Specification, Verification,
 *       Optimality", POPL 2014; the guarantees in these terms: Viotti and Vukolić, "Consistency in
 *       Non-Transactional Distributed Storage Systems", ACM Computing Surveys 2016.
 *   <li>Shapiro, Preguiça, Baquero, Zawirski, "A Comprehensive Study of Convergent and Commutative
 *       Replicated Data Types", INRIA RR-7506, 2011, section 3.3.5.
 * </ol>
 */
@NullMarked
package dev.synod.checker.visibility;

import org.jspecify.annotations.NullMarked;
