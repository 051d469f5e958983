/**
 * Consistency checkers. A checker takes a history, a guarantee, a data type and a budget, and
 * returns a {@link dev.synod.core.guarantee.Verdict}, with a small witness if the guarantee is
 * violated.
 *
 * <pre>{@code
 * Checker checker = Checker.of(Consistency.LINEARIZABLE, new KeyValueMap(Value.NIL));
 * switch (checker.check(history, Budget.STANDARD)) {
 *   case Verdict.Holds holds -> ...
 *   case Verdict.Violated(Witness witness) -> System.out.println(witness.explanation());
 *   case Verdict.Unknown(String reason, Verdict.Effort effort) -> ... // inconclusive
 * }
 * }</pre>
 *
 * <p>{@code docs/protocols/consistency-models.md} illustrates each guarantee with examples. The
 * subpackages document the definitions and algorithms:
 *
 * <ul>
 *   <li>{@code specification}: the built-in data types, and how to define your own
 *   <li>{@code budget}: resource limits and witness minimization
 *   <li>{@code columns}: primitive collections shared by the checkers
 *   <li>{@code linearizability} and {@code sequential}: total orders of operations, with and
 *       without real-time constraints
 *   <li>{@code register}: the causal models, PRAM and the session guarantees on registers
 *   <li>{@code visibility}: the causal models, PRAM and the session guarantees on sets and counters
 *   <li>{@code convergence}: eventual consistency and bounded staleness
 *   <li>{@code isolation}: transaction isolation levels
 *   <li>{@code format}: readers for history files, in Synod's format and those of other tools
 * </ul>
 *
 * <p>The checkers are deterministic. They do not read clocks, use random numbers or start threads,
 * so the same input always produces identical output.
 */
@NullMarked
package dev.synod.checker;

import org.jspecify.annotations.NullMarked;
