/**
 * A deterministic scheduler for blocking Java code: it runs one thread at a time, in an order that
 * the seed determines.
 *
 * <p>A {@link dev.synod.simulator.threads.Scheduler} runs virtual threads of the JVM, one at a
 * time, while all others are parked. A thread runs until it calls a port, which is a method of a
 * {@link dev.synod.simulator.threads.SimulatedProcess} (its clock, random numbers, signals and
 * threads). Then the next thread is drawn from all that can run. If there is none, virtual time
 * advances to the next event. So a run depends on its seed alone: the same seed gives the same
 * {@link dev.synod.simulator.threads.Scheduler#traceHash trace hash} in every JVM. No agent, no
 * reflection and no internals of the JDK are needed, on JDK 21 or later.
 *
 * <h2>Rules for simulated code</h2>
 *
 * <ul>
 *   <li>It waits only for a {@link dev.synod.simulator.threads.SimulatedSignal} or for the end of a
 *       thread. A watchdog detects a thread that blocks otherwise, or that holds a lock of the JVM
 *       while it calls a port, and reports its stack ({@link
 *       dev.synod.simulator.threads.Outcome.Blocked}). The watchdog uses real time, but it ends
 *       only runs that would never end.
 *   <li>It gets the time and random numbers from its process.
 *   <li>Processes access shared state only in events: {@link
 *       dev.synod.simulator.threads.Scheduler#at}.
 * </ul>
 *
 * <h2>Faults</h2>
 *
 * <p>A process crashes at any instant: each of its threads is unwound by {@link
 * dev.synod.simulator.threads.ProcessCrashedError}, thrown from the port that it waits in, and
 * every port that it calls while it unwinds throws it again, so that nothing has an effect any
 * more. A paused process runs none of its threads while time goes on: a collection of garbage, or a
 * virtual machine that is moved. A busy process runs only its platform threads. Each process has a
 * monotonic clock with an offset and a rate of its own; the offset may be such that the reading
 * overflows, as that of the JVM may.
 *
 * <h2>Interrupts</h2>
 *
 * <p>An interrupt is the real one: a thread that is interrupted sees it in {@code
 * Thread.interrupted()}, and one that interrupts itself is not waited for. It is delivered when the
 * thread runs next.
 *
 * <h2>Costs</h2>
 *
 * <p>Some hundred thousand thread switches a second on one core. Schedulers share nothing, so
 * several can run in parallel, each in its own thread.
 *
 * <p>After Zhou et al., "FoundationDB: A Distributed Unbundled Transactional Key Value Store",
 * SIGMOD 2021, section 4 (deterministic simulation), with threads in place of callbacks.
 */
@NullMarked
package dev.synod.simulator.threads;

import org.jspecify.annotations.NullMarked;
