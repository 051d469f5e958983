/**
 * Known bugs (mutants), to test whether campaigns find them.
 *
 * <p>A {@link dev.synod.prover.mutation.Mutant} is a text file with a title, the guarantees that
 * are expected to find it, and edits of source files. {@link
 * dev.synod.prover.mutation.MutantCompiler} compiles a changed copy of the protocol's package and
 * loads it beside the original, so production code has no switches for bugs. An edit whose text
 * does not occur exactly once is an error, so mutants cannot become stale unnoticed. {@link
 * dev.synod.prover.mutation.MutationScore} runs each mutant until it is found or its budget ends.
 */
@NullMarked
package dev.synod.prover.mutation;

import org.jspecify.annotations.NullMarked;
