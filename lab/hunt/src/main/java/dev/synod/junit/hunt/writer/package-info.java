/**
 * Writes the source of tests: a simulated one for a finding, and the skeleton of a sequential one.
 *
 * <p>{@link dev.synod.junit.hunt.writer.Skeleton} runs in the command, so it and the classes that
 * lay out Java source need only the JDK.
 */
@NullMarked
package dev.synod.junit.hunt.writer;

import org.jspecify.annotations.NullMarked;
