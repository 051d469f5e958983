/**
 * Coordination patterns for services: locks, leader election, idempotency, sagas, two-phase commit,
 * calls and limits. Most of them keep their state in a {@code CoordinationStore} (package {@code
 * store}), and start from it: {@code DistributedLock.over(store)}, {@code
 * LeaderElection.over(store, "scheduler")}, {@code Idempotency.over(store)}. Constructors take
 * further options.
 *
 * <p>Patterns read the clock, draw random numbers, wait and start threads only through a {@link
 * dev.synod.patterns.host.Host}: by default the JVM, in a simulation a simulated process. For
 * metrics and logs, pass an {@link dev.synod.patterns.observation.Observer}.
 */
@NullMarked
package dev.synod.patterns;

import org.jspecify.annotations.NullMarked;
