/** Tests deadlines, retries and hedging, with a service that retries can overload. */
@NullMarked
package dev.synod.prover.pattern.call;

import org.jspecify.annotations.NullMarked;
