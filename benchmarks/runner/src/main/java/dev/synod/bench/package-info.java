/**
 * Benchmarks, which run by name and print their figures.
 *
 * <p>Only figures of the same run and machine can be compared, so each benchmark also measures its
 * peers, in alternating turns.
 */
@NullMarked
package dev.synod.bench;

import org.jspecify.annotations.NullMarked;
