/**
 * Space-time diagrams of runs: processes are vertical lines, time goes down, and messages are
 * arrows, as in Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System" (CACM
 * 1978).
 *
 * <p>The time axis keeps the order of events, not their distances, because most runs have long
 * stretches without events. A run with many messages is reduced to an {@link
 * dev.synod.report.spacetime.Excerpt}, and the caption counts the messages that are left out.
 */
@NullMarked
package dev.synod.report.spacetime;

import org.jspecify.annotations.NullMarked;
