/** Limits on concurrency, measured beside those of Netflix. */
@NullMarked
package dev.synod.bench.limits;

import org.jspecify.annotations.NullMarked;
