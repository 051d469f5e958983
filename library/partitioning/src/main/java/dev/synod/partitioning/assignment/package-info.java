/**
 * The assignment of partitions to members: an {@link dev.synod.partitioning.assignment.Assignment},
 * a list of replicas for each of a fixed number of partitions.
 *
 * <p>A placement computes the same assignment on every machine. {@link
 * dev.synod.partitioning.assignment.EvenAssignment} gives every member its share of partitions,
 * plus or minus one, and moves as few as possible when members change; this table has to be stored
 * and distributed. {@link dev.synod.partitioning.assignment.Copysets} uses few different sets of
 * replicas, so that the failure of several members at once rarely affects all replicas of a
 * partition.
 */
@NullMarked
package dev.synod.partitioning.assignment;

import org.jspecify.annotations.NullMarked;
