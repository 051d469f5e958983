/**
 * Geographic partitioning: {@link dev.synod.partitioning.geography.Residency} decides the region of
 * a key, and a partitioning within the region decides the rest.
 *
 * <p>There is no default region. If no rule matches a key, or the cluster has none of its regions,
 * a {@link dev.synod.partitioning.geography.NoAllowedRegionException} is thrown, so that no data
 * get into a wrong region.
 */
@NullMarked
package dev.synod.partitioning.geography;

import org.jspecify.annotations.NullMarked;
