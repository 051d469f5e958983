/** The speed of deriving requirements from a million spans. */
@NullMarked
package dev.synod.bench.traces;

import org.jspecify.annotations.NullMarked;
