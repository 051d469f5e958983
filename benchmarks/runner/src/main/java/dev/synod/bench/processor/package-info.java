/** Measures CPU time and peak memory. */
@NullMarked
package dev.synod.bench.processor;

import org.jspecify.annotations.NullMarked;
