/**
 * Eventual consistency, and bounds on how stale reads may be.
 *
 * <p>When updates stop, all replicas eventually return the same value (Vogels, "Eventually
 * Consistent", CACM 2009). {@link dev.synod.checker.convergence.EventualConsistency} checks this on
 * a finite history: the last reads of all processes must agree, if they come after the last update.
 * A history that ends too early may violate it. A write of unknown outcome may still take effect,
 * so reads that return its value agree with any other. Sets agree if they have the same elements,
 * in any order, and counters if they have the same count, but for what an update of unknown outcome
 * may still change.
 *
 * <p>{@link dev.synod.checker.convergence.BoundedStaleness} checks for how long the values of reads
 * had been replaced (Golab, Li, Shah, "Analyzing Consistency Properties for Fun and Profit", PODC
 * 2011), in O(n log n).
 */
@NullMarked
package dev.synod.checker.convergence;

import org.jspecify.annotations.NullMarked;
