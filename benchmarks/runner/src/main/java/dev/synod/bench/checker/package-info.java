/** How fast histories are checked, beside Porcupine, Knossos, Elle and PolySI. */
@NullMarked
package dev.synod.bench.checker;

import org.jspecify.annotations.NullMarked;
