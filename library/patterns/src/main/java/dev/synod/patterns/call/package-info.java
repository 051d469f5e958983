/**
 * Resilient calls to other services: deadlines, retries, hedged requests and overload protection.
 *
 * <pre>{@code
 * Calls stock = Calls.to("stock").build();                 // one shared instance per service
 *
 * int left = stock.idempotent(() -> client.count("hat"));  // retried
 * stock.keyed(key, k -> client.reserve("hat", k));         // retried with the same key
 * stock.once(() -> client.notifyOf("hat"));                // not retried
 * int shown = stock.idempotent(() -> client.count("hat"), failure -> 0);
 * }</pre>
 *
 * <p>The guide {@code docs/libraries/retries-and-timeouts.md} describes the settings and explains
 * why only one layer should retry.
 *
 * <h2>How it works</h2>
 *
 * <p><b>Deadlines.</b> One deadline covers all attempts and backoff delays of a call, and nested
 * calls inherit it ({@link dev.synod.patterns.call.Deadlines}). The thread is interrupted at the
 * deadline, and its interrupt status is cleared when the call completes. An unrelated interrupt
 * that arrives at the same moment is lost, because the two cannot be distinguished. Between
 * processes, the remaining time is propagated in a header; see {@link
 * dev.synod.patterns.call.HttpCalls} and {@link dev.synod.patterns.call.GrpcTimeout}.
 *
 * <p><b>Retries.</b> Transient failures are retried with exponential backoff and jitter, honoring
 * any delay requested by the service ({@link dev.synod.patterns.call.UnavailableException}). If the
 * next attempt would start after the deadline, the failure is thrown immediately.
 *
 * <p><b>Retry budget.</b> Retries and hedged attempts are limited to a fraction of all calls, so
 * that they cannot keep a recovering service overloaded.
 *
 * <p><b>Hedging.</b> If hedging is enabled and an idempotent call is slow, a second attempt is
 * sent. The first response is used, and the other attempt is interrupted. With hedging, attempts
 * run in separate virtual threads.
 *
 * <p><b>Circuit breaker.</b> The circuit breaker uses adaptive throttling. When the service accepts
 * fewer than half of the attempts, the client randomly rejects some calls with {@link
 * dev.synod.patterns.call.CallRefusedException}. There are no open and closed states, and recovery
 * of the service is detected within seconds.
 *
 * <h2>Guarantees</h2>
 *
 * <ul>
 *   <li>A call does not exceed its deadline, provided that its attempts respond promptly to
 *       interrupts, as socket reads on virtual threads do. For platform threads and for drivers
 *       that block in other ways, use {@link dev.synod.patterns.call.CallsBuilder#inOwnThreads}, or
 *       set the client's timeout from {@link dev.synod.patterns.call.Deadlines#remaining}.
 *   <li>A non-idempotent call is either sent once or sent with the same key on every attempt.
 *   <li>A concurrency limit counts every attempt until it ends, also after its caller has returned.
 *   <li>Retries do not exceed the budgeted fraction of calls, plus ten per minute.
 *   <li>A fallback is used only for transient failures.
 *   <li>Exceptions thrown by event listeners are ignored and do not affect the call.
 * </ul>
 *
 * <h2>Performance</h2>
 *
 * <p>A successful call without a limit allocates little memory and, outside requests, tasks, saga
 * steps and idempotent actions, does not read the system clock. As a result, a deadline can expire
 * early by up to one eighth of the shortest timeout in the process, or 2 ms if that is longer.
 * After a process pause, a call that was just starting can get the same amount of extra time. The
 * first call on each thread is slower because it registers the thread. One platform thread monitors
 * all deadlines.
 *
 * <p>References: Beyer et al., Site Reliability Engineering, 2016, chapters 21 and 22; Brooker,
 * Exponential Backoff and Jitter, 2015; Dean and Barroso, The Tail at Scale, CACM 2013; Bronson et
 * al., Metastable Failures in Distributed Systems, HotOS 2021.
 */
@NullMarked
package dev.synod.patterns.call;

import org.jspecify.annotations.NullMarked;
