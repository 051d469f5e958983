/**
 * Scenarios: the cluster, load and faults of each seed.
 *
 * <p>{@link dev.synod.prover.scenario.SwarmScenario} tests a protocol by swarm testing (Groce et
 * al., "Swarm Testing", ISSTA 2012): each seed has its own timing, options, load and subset of the
 * kinds of faults. {@link dev.synod.prover.scenario.DesignScenario} simulates one data class of a
 * design with the design's places, delays and rates, either without faults, to compare simulated
 * with predicted latencies, or with the failures that the design tolerates.
 */
@NullMarked
package dev.synod.prover.scenario;

import org.jspecify.annotations.NullMarked;
