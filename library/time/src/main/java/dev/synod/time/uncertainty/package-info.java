/**
 * Clocks with bounded uncertainty, as in Spanner's TrueTime, and commit wait.
 *
 * <p>An {@link dev.synod.time.uncertainty.UncertainClock} returns an interval that contains the
 * true time. If one interval ends before another begins, the events have the same order in real
 * time, even without messages between them. Logical clocks cannot show that. {@link
 * dev.synod.time.uncertainty.CommitWait} waits until an interval has passed, so that later ones do
 * not overlap it.
 *
 * <p><b>Assumption:</b> the interval contains the true time. This cannot be checked here; {@link
 * dev.synod.time.synchronization} computes intervals that hold as long as most peers are right and
 * clocks drift within the stated bound.
 *
 * <p>Source: J. C. Corbett et al., "Spanner: Google's Globally-Distributed Database", OSDI 2012,
 * sections 3 and 4.1.2.
 */
@NullMarked
package dev.synod.time.uncertainty;

import org.jspecify.annotations.NullMarked;
