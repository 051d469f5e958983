/** Tests locks, shared locks and elections, with resources that only a holder may change. */
@NullMarked
package dev.synod.prover.pattern.lock;

import org.jspecify.annotations.NullMarked;
