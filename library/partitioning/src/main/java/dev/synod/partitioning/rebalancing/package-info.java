/**
 * Plans how data moves from one assignment to the next: a {@link
 * dev.synod.partitioning.rebalancing.RebalancingPlan} of stages.
 *
 * <p>A stage copies partitions to their new members and, when all copies are complete, removes them
 * from the old ones. So each partition always has at least as many complete replicas as before or
 * after the plan, whichever is less. {@link dev.synod.partitioning.rebalancing.Limits} bound what a
 * member sends and receives within a stage; partitions that lack replicas come first.
 *
 * <p>While a partition is copied, its writes have to reach the copy too. That is the task of the
 * replication, not of the plan.
 */
@NullMarked
package dev.synod.partitioning.rebalancing;

import org.jspecify.annotations.NullMarked;
