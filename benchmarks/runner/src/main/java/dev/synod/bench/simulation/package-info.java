/** The speed and determinism of simulated tests, compared with plain threads in a loop. */
@NullMarked
package dev.synod.bench.simulation;

import org.jspecify.annotations.NullMarked;
