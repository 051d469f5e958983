/**
 * Tests of concurrent code: a JUnit extension that records calls and checks a consistency
 * guarantee, and a deterministic simulation.
 *
 * <pre>{@code
 * class RegisterTest {
 *   @RegisterExtension
 *   final HistoryRecorder history = HistoryRecorder.of(LINEARIZABLE, new Register(Value.NIL));
 *
 *   @Test
 *   void readersAndWriters() throws Exception {
 *     // in as many threads as you like:
 *     history.write("x", 1, () -> register.set(1));
 *     Integer found = history.read("x", register::get);
 *   }
 * }
 * }</pre>
 *
 * <p>At the end of the test, {@link dev.synod.junit.HistoryRecorder} checks the calls of all
 * threads. If they violate the guarantee, the test fails with a small set of calls that no order
 * explains, and with the path of a page that shows them. It also fails if the budget was not enough
 * to decide, or nothing was recorded.
 *
 * <p>A recorded call costs two readings of the clock and two writes to memory of its thread.
 * Threads share no lock and no memory while they run, so the recording does not synchronise them.
 *
 * <p>With other test frameworks, call {@code assertHolds} at the end of a test.
 *
 * <p>{@link dev.synod.junit.Simulation} runs a test under many seeds in virtual time, with slow and
 * failing remote calls. Its API is that class, {@link dev.synod.junit.SimulatedRun} and {@link
 * dev.synod.junit.Network}; the types of {@code synod-simulator} behind it are no API.
 */
@NullMarked
package dev.synod.junit;

import org.jspecify.annotations.NullMarked;
