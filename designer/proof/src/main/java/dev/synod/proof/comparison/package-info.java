/**
 * Compares protocols in one simulated network: latencies, the cost of operations, the effect of a
 * crash, and the capacity.
 *
 * <p>Everything is measured from outside, without knowledge of the protocols. A leader is found by
 * its effect: of several placements of the nodes, a seed uses the one in which the first region
 * writes fastest. Then each node crashes once, and the worst crash counts.
 *
 * <p>Histories and invariants are not checked here, but in {@link dev.synod.prover.campaign}.
 */
@NullMarked
package dev.synod.proof.comparison;

import org.jspecify.annotations.NullMarked;
