/**
 * Compares the capacity, latency and timeouts of designs with real PostgreSQL and MySQL servers.
 * The method is described in {@code docs/reference/measurements.md}.
 */
@NullMarked
package dev.synod.bench.predictions;

import org.jspecify.annotations.NullMarked;
