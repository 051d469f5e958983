/** Reads the commands that a design's README has people type. */
@NullMarked
package dev.synod.rehearsal.instructions;

import org.jspecify.annotations.NullMarked;
