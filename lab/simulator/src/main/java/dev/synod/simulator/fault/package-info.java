/**
 * Faults: their kinds, schedules of them, and how schedules are drawn and minimized.
 *
 * <p>A {@link dev.synod.simulator.fault.FaultSchedule} is a list of {@link
 * dev.synod.simulator.fault.Fault faults} and the instant of the healing, after which the cluster
 * has to make progress. {@link dev.synod.simulator.fault.Swarm} draws schedules by swarm testing
 * (Groce et al., ISSTA 2012): each seed has a random subset of the kinds, since a mix of all kinds
 * hides bugs that a few kinds find. A {@link dev.synod.simulator.fault.MilestoneFault} starts when
 * a node reaches a milestone; in most seeds several start at the same one. {@link
 * dev.synod.simulator.fault.Shrinker} minimizes a failing schedule. {@link
 * dev.synod.simulator.fault.FaultCounts} counts how often each kind took effect.
 */
@NullMarked
package dev.synod.simulator.fault;

import org.jspecify.annotations.NullMarked;
