/**
 * Tests sagas, semantic locks and step guards, with participants that check the order of their
 * effects.
 */
@NullMarked
package dev.synod.prover.pattern.saga;

import org.jspecify.annotations.NullMarked;
