/**
 * The simulation of task queues, the transactional outbox and recurring tasks.
 *
 * <p>The queues, their dispatchers and their handler threads are the production classes. The
 * database is {@link dev.synod.patterns.queue.MemoryTaskStore} behind the simulated network, so no
 * SQL runs here. The conformance tests of each store check its SQL against the same contract.
 */
@NullMarked
package dev.synod.prover.pattern.task;

import org.jspecify.annotations.NullMarked;
