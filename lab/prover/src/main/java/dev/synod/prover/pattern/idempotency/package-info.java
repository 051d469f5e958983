/** Tests idempotent requests, with a service that counts their effects. */
@NullMarked
package dev.synod.prover.pattern.idempotency;

import org.jspecify.annotations.NullMarked;
