/**
 * Range partitioning: neighbouring keys are in the same partition, so that a scan reads few
 * partitions.
 *
 * <p>{@link dev.synod.partitioning.range.Ranges} is the immutable table of the boundaries; a lookup
 * is a binary search. {@link dev.synod.partitioning.range.Ranges#measured} divides a sample of keys
 * into ranges of equal load. {@link dev.synod.partitioning.range.RangeLoad} counts requests, and
 * advises to split a hot range into two of equal load, or to merge two cold neighbours. It also
 * reports a single hot key, which no split helps.
 *
 * <p>Increasing keys, such as times and sequence numbers, all go to the last range. Give them a
 * prefix, or use hash partitioning.
 */
@NullMarked
package dev.synod.partitioning.range;

import org.jspecify.annotations.NullMarked;
