/**
 * Turns runs into evidence: verdicts, measured and predicted latencies, and a minimal
 * counterexample for a violation.
 *
 * <p>{@link dev.synod.prover.proof.Findings} creates the evidence from the totals of a campaign.
 * {@link dev.synod.prover.proof.CounterexampleSearch} minimizes the first failing seed and draws
 * it. {@link dev.synod.prover.proof.Latencies}, {@link dev.synod.prover.proof.StalenessMeasurement}
 * and {@link dev.synod.prover.proof.LossMeasurement} compare measurements with a design's
 * predictions. {@link dev.synod.prover.proof.DesignProof} does all of this for a design.
 */
@NullMarked
package dev.synod.prover.proof;

import org.jspecify.annotations.NullMarked;
