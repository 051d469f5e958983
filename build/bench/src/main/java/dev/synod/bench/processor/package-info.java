/** Time as the processor counts it, for work that runs in one thread. */
@NullMarked
package dev.synod.bench.processor;

import org.jspecify.annotations.NullMarked;
