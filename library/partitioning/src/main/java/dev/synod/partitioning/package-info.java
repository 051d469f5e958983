/**
 * Data partitioning: from keys to partitions, and from partitions to the members of a cluster.
 *
 * <p>The interface is {@link dev.synod.partitioning.Partitioning}: key → partition → replicas.
 * {@link dev.synod.partitioning.Partitions} creates one from a partitioner of the keys (packages
 * {@code key} and {@code range}) and an {@code assignment} of partitions to the members of a {@code
 * cluster}, which a {@code placement} computes or a table contains. {@code geography} first chooses
 * the region by residency rules. {@code rebalancing} plans the moves from one assignment to the
 * next, and {@code quality} measures balance, movement and the risk of data loss.
 *
 * <p>A cache or a load balancer needs no partitions: a {@link
 * dev.synod.partitioning.placement.Placement} returns the server of a key.
 *
 * <p>Everything is immutable and safe to share between threads unless it says otherwise. Nothing
 * reads a clock, does I/O, or uses random numbers without a seed.
 */
@NullMarked
package dev.synod.partitioning;

import org.jspecify.annotations.NullMarked;
