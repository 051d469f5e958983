/**
 * What a design assumes where the requirements are silent.
 *
 * <p>{@link dev.synod.advisor.assumption.Assumptions} lists it. {@code AssumedNumbers} has the
 * defaults that may change the design, and {@code Sensitivity} repeats the search to find the value
 * at which each does.
 */
@NullMarked
package dev.synod.advisor.assumption;

import org.jspecify.annotations.NullMarked;
