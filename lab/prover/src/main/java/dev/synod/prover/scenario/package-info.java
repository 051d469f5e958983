/**
 * Scenarios: the cluster, load and faults of each seed.
 *
 * <p>{@link dev.synod.prover.scenario.SwarmScenario} tests a protocol by swarm testing (Groce et
 * al., "Swarm Testing", ISSTA 2012): each seed has its own timing, options, load and subset of the
 * kinds of faults.
 */
@NullMarked
package dev.synod.prover.scenario;

import org.jspecify.annotations.NullMarked;
