/**
 * The runtime of the patterns: clock, random numbers, threads and signals. Patterns wait only
 * through it, so that the same code runs in a service, on virtual threads, and in a simulation, on
 * a schedule drawn from a seed.
 *
 * <p>Code that runs in both has three rules. It waits only for a {@link
 * dev.synod.patterns.host.Host.Signal}, never with {@code Thread.sleep}, or for a lock or queue
 * whose owner calls a host or a store meanwhile. It holds no lock of the JVM while it calls a host
 * or a store. It starts threads only with {@link dev.synod.patterns.host.Host#start} and {@link
 * dev.synod.patterns.host.Host#startWatch}.
 */
@NullMarked
package dev.synod.patterns.host;

import org.jspecify.annotations.NullMarked;
