/**
 * Runs nodes of one protocol inside those of another, such as a cluster whose members keep a lease
 * in a consensus group, or belong to several groups.
 *
 * <p>{@link dev.synod.protocols.inner.InnerNode} passes events to the inner node and translates its
 * effects. Both nodes share one journal, one disk and one set of timers. A promise of the inner
 * node remains a promise.
 */
@NullMarked
package dev.synod.protocols.inner;

import org.jspecify.annotations.NullMarked;
