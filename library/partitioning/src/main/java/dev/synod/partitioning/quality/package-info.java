/**
 * Quality figures of a partitioning: balance, movement and the probability of data loss.
 *
 * <p>{@link dev.synod.partitioning.quality.Locations} has the members of all keys. It is the input
 * of {@link dev.synod.partitioning.quality.Balance} (how evenly members are loaded), {@link
 * dev.synod.partitioning.quality.Movement} (how much data a change of members moves, compared with
 * the minimum) and {@link dev.synod.partitioning.quality.ReplicaSets} (which members share data).
 * From the latter, {@link dev.synod.partitioning.quality.LossProbability} computes the probability
 * that the failure of several members loses data.
 *
 * <p>{@link dev.synod.partitioning.quality.Survey} has all of these figures.
 */
@NullMarked
package dev.synod.partitioning.quality;

import org.jspecify.annotations.NullMarked;
