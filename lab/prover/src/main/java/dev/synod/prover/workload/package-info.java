/**
 * Clients that load a simulated cluster and record a history.
 *
 * <p>A {@link dev.synod.prover.workload.Workload} is a list of groups of clients. Each group is in
 * one place, and is a closed loop (a client thinks, sends a request, waits for the answer) or an
 * open one (requests are a Poisson process, independent of answers; Schroeder, Wierman,
 * Harchol-Balter, "Open Versus Closed: A Cautionary Tale", NSDI 2006). {@link
 * dev.synod.prover.workload.ClientGroup} simulates one group: it opens sessions, follows hints to
 * the leader, and retries with the same sequence number. After a timeout an operation's outcome is
 * unknown, and its session is never used again.
 *
 * <p>{@link dev.synod.prover.workload.HistoryRecorder} records the history and the latencies.
 * {@link dev.synod.prover.workload.Operations} generates the operations, such as {@link
 * dev.synod.prover.workload.RegisterOperations reads and writes} or {@link
 * dev.synod.prover.workload.StockOperations reservations}.
 */
@NullMarked
package dev.synod.prover.workload;

import org.jspecify.annotations.NullMarked;
