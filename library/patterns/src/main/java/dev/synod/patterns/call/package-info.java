/**
 * Calls to other services: deadlines, retries, hedges, and protection of both sides from overload.
 *
 * <pre>{@code
 * Calls stock = Calls.to("stock").build();                 // one for each service, shared
 *
 * int left = stock.idempotent(() -> client.count("hat"));  // retried
 * stock.keyed(key, same -> client.reserve("hat", same));   // retried, with the same key
 * stock.once(() -> client.notifyOf("hat"));                // one attempt
 * int shown = stock.idempotent(() -> client.count("hat"), failure -> 0);
 * }</pre>
 *
 * <p>The guide {@code docs/guides/retries-and-timeouts.md} explains the settings, and why only one
 * layer should retry.
 *
 * <h2>How it works</h2>
 *
 * <p><b>Deadline.</b> A call has one deadline for all attempts and waits, and nested work gets no
 * more time than is left ({@link dev.synod.patterns.call.Deadlines}). A thread is interrupted at
 * its deadline, and the interrupt is cleared when the call ends. Another interrupt at the same
 * moment is lost, since the two cannot be distinguished. Between processes, a header carries the
 * remaining time: {@link dev.synod.patterns.call.HttpCalls}, {@link
 * dev.synod.patterns.call.GrpcTimeout}.
 *
 * <p><b>Retry.</b> After a transient failure, with exponential backoff and jitter, and not before
 * the time that the service asks for ({@link dev.synod.patterns.call.UnavailableException}). If the
 * next attempt would start after the deadline, the failure is thrown at once.
 *
 * <p><b>Budget.</b> Retries and hedges are limited to a share of the calls, so that they cannot
 * keep a recovering service overloaded.
 *
 * <p><b>Hedging.</b> Optional: when an idempotent call takes longer than most, a second attempt is
 * sent; the first answer counts, and the other attempt is interrupted. Attempts then run in their
 * own virtual threads.
 *
 * <p><b>Circuit breaker.</b> Adaptive throttling: when less than half of the attempts are accepted,
 * the client refuses some calls at random, with {@link
 * dev.synod.patterns.call.CallRefusedException}. It has no open or closed state, and notices within
 * seconds that the service has recovered.
 *
 * <h2>What it guarantees</h2>
 *
 * <ul>
 *   <li>No call exceeds its deadline, if its attempts end soon after an interrupt. Socket reads on
 *       virtual threads do. For platform threads and drivers that wait differently, choose {@link
 *       dev.synod.patterns.call.CallsBuilder#inOwnThreads}, or set a timeout from {@link
 *       dev.synod.patterns.call.Deadlines#remaining}.
 *   <li>A call that is not idempotent is sent once, or with the same key each time.
 *   <li>At most the budgeted share of the calls is repeated, plus ten a minute.
 *   <li>A fallback only replaces transient failures.
 *   <li>Event listeners cannot affect a call: their exceptions are dropped.
 * </ul>
 *
 * <h2>What it costs</h2>
 *
 * <p>A successful call allocates no memory and does not read the clock. In return, a deadline may
 * be early by an eighth of the shortest timeout in the process, or 2 ms if that is more; after a
 * pause of the process, a call that was just starting may get that much more time. The first call
 * of a thread takes longer, since it registers the thread. One platform thread watches the
 * deadlines.
 *
 * <p>Sources: Beyer et al., Site Reliability Engineering, 2016, chapters 21 and 22; Brooker,
 * Exponential Backoff and Jitter, 2015; Dean and Barroso, The Tail at Scale, CACM 2013; Bronson et
 * al., Metastable Failures in Distributed Systems, HotOS 2021.
 */
@NullMarked
package dev.synod.patterns.call;

import org.jspecify.annotations.NullMarked;
