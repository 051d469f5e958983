/** Compares the predicted throughput of one row with pgbench on a local PostgreSQL. */
@NullMarked
package dev.synod.bench.hotrow;

import org.jspecify.annotations.NullMarked;
