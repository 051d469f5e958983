/**
 * Maps keys to partitions: {@link dev.synod.partitioning.key.Partitioner}.
 *
 * <p>The number of partitions is fixed at the start; members exchange whole partitions. {@link
 * dev.synod.partitioning.key.HashPartitioner} spreads keys evenly over any number of partitions,
 * and {@link dev.synod.partitioning.key.RedisSlots} uses the slots of Redis Cluster. Package {@code
 * range} has ranges. A {@link dev.synod.partitioning.key.CompositeKey} has a part that decides the
 * partition and a part that is sorted within it; {@link
 * dev.synod.partitioning.key.Partitioner#byPartitionKey} uses only the first.
 *
 * <p>Keys are bytes. The key of a text is its UTF-8 encoding, which has the order of the code
 * points.
 */
@NullMarked
package dev.synod.partitioning.key;

import org.jspecify.annotations.NullMarked;
