/**
 * Backpressure: limits that keep a service working under overload.
 *
 * <pre>{@code
 * AdaptiveLimit limit = new AdaptiveLimit();              // one for the service, or a dependency
 *
 * Page page = limit.call(() -> search.find(words));        // or CallRefusedException: answer 503
 * limit.call(Criticality.SHEDDABLE, patience, () -> report.write());
 *
 * Calls search = Calls.to("search").admission(limit.admission(Criticality.CRITICAL)).build();
 * }</pre>
 *
 * <h2>The limit</h2>
 *
 * <p>{@link dev.synod.patterns.limit.AdaptiveLimit} finds the number of concurrent calls that keeps
 * a service busy, by latency or by drops ({@link dev.synod.patterns.limit.LimitOptions.Algorithm}).
 * It measures in windows of 100 ms and 50 calls, or longer ones if there are few calls, and adapts
 * to a change within about twenty windows. The gradient algorithm halves the limit for three of a
 * hundred windows, which costs up to half of their throughput.
 *
 * <p>Calls beyond the limit wait in a queue, each for 100 ms or twice the mean latency, whichever
 * is longer. When the queue has not been empty for that long, a call waits for 5 ms or the mean
 * latency, whichever is longer, and the newest is admitted first: its caller is still there. The
 * most critical calls are always admitted first ({@link dev.synod.patterns.limit.Criticality}). No
 * call waits for longer than the patience of its caller.
 *
 * <h2>A rate for several processes</h2>
 *
 * <p>{@link dev.synod.patterns.limit.SharedRateLimit} limits the {@link
 * dev.synod.patterns.limit.Rate} of all processes that share a store, also if some of them end. It
 * works on any store.
 *
 * <ul>
 *   <li>A batch takes two round trips, plus one for each lost race with another process. Its
 *       permits expire after at most the time of half a burst, so choose a burst that covers more
 *       than four round trips.
 *   <li>After a failover of an asynchronously replicated store, the permits that were taken last,
 *       plus half of the burst, may be taken again.
 *   <li>If the store's clock jumps ahead, half of the burst may be taken again.
 *   <li>While the store's clock stands still or is set back, the hosts' clocks count. etcd reports
 *       only whole seconds: after a change of its leader, the permits of one second may be taken
 *       again.
 *   <li>If the store does not answer, there are no permits: the caller gets a {@link
 *       dev.synod.patterns.store.StoreException}, and can decide to continue.
 * </ul>
 *
 * <h2>Credits</h2>
 *
 * <p>A consumer with a {@link dev.synod.patterns.limit.CreditWindow} grants credits, and a producer
 * with {@link dev.synod.patterns.limit.Credits} sends no more messages than that. Between
 * processes, a grant takes sixteen bytes on any connection. Each message must arrive exactly once:
 * the credit of a lost message is never granted again, and that of a repeated one is granted twice.
 * Grants may be lost or repeated, if the consumer repeats the last one while no messages arrive.
 *
 * <h2>What it costs</h2>
 *
 * <p>A permit takes two atomic operations on the thread's own stripe, and allocates no memory.
 * Latency is measured for at most about ten thousand calls a second.
 *
 * <p>Sources: Beyer et al., Site Reliability Engineering, 2016, chapter 21 (criticality); Maurer,
 * "Fail at Scale", ACM Queue 2015 (controlled delay, adaptive LIFO); Netflix concurrency-limits,
 * {@code Gradient2Limit} (the gradient, and why not the minimum).
 */
@NullMarked
package dev.synod.patterns.limit;

import org.jspecify.annotations.NullMarked;
