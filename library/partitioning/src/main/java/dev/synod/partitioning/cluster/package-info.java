/**
 * The members of a cluster, with their weights, zones and regions.
 *
 * <p>A {@link dev.synod.partitioning.cluster.Cluster} is immutable; a change returns a new one. A
 * {@link dev.synod.partitioning.cluster.Spread} chooses the replicas from a scheme's order of
 * preference, so that no region or zone has two copies while another could have one.
 */
@NullMarked
package dev.synod.partitioning.cluster;

import org.jspecify.annotations.NullMarked;
