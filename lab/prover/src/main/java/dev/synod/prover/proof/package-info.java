/**
 * Turns runs into evidence: verdicts, and a minimal counterexample for a violation.
 *
 * <p>{@link dev.synod.prover.proof.Findings} creates the evidence from the totals of a campaign.
 * {@link dev.synod.prover.proof.CounterexampleSearch} minimizes the first failing seed and draws
 * it.
 */
@NullMarked
package dev.synod.prover.proof;

import org.jspecify.annotations.NullMarked;
