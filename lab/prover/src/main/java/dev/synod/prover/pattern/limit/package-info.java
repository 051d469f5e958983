/** Tests adaptive limits under overload, shared rate limits, and credits. */
@NullMarked
package dev.synod.prover.pattern.limit;

import org.jspecify.annotations.NullMarked;
