/**
 * Guards that check fencing tokens: each stores the greatest token that a resource has seen, and
 * refuses smaller ones. A lock alone cannot stop a holder that was paused beyond the end of its
 * lease. A guard can, because the next holder has a greater token.
 *
 * <table>
 *   <caption>Which guard for which resource</caption>
 *   <tr><th>guard</th><th>resource</th><th>between check and effect</th></tr>
 *   <tr><td>{@link dev.synod.patterns.guard.FenceColumn}</td><td>a row of the application's
 *   database</td><td>nothing: one statement, or one transaction that locks the row</td></tr>
 *   <tr><td>{@link dev.synod.patterns.guard.GuardedRegister}</td><td>a small value in a
 *   coordination store</td><td>nothing: compare-and-set of the entry</td></tr>
 *   <tr><td>{@link dev.synod.patterns.guard.FenceState}</td>
 *   <td>any storage that replaces a value and its fence atomically</td>
 *   <td>nothing, if it is one step</td></tr>
 *   <tr><td>{@link dev.synod.patterns.guard.FencingFilter} over a {@link
 *   dev.synod.patterns.guard.Fence}</td><td>an operation behind HTTP</td><td>a request that has
 *   passed may still take effect late</td></tr>
 * </table>
 *
 * <p>An equal token is admitted, since it belongs to the same holder. So a guard does not order two
 * threads that share a handle, or two requests of one holder.
 *
 * <p>A guard is as durable as its storage. If it loses its state, it admits any token: keep it for
 * longer than any holder can pause. Use one lock per resource, since only tokens of one lock are
 * comparable, and a store whose revisions never decrease (see {@link
 * dev.synod.patterns.store.Capabilities.Revisions}).
 *
 * <p>Sources: Kleppmann, "How to do distributed locking", 2016; Burrows, "The Chubby lock service",
 * OSDI 2006, section 2.4; RFC 9651 (structured fields), RFC 9110, section 15.5.13 (412), RFC 6585,
 * section 3 (428), RFC 9457 (problem details).
 */
@NullMarked
package dev.synod.patterns.guard;

import org.jspecify.annotations.NullMarked;
