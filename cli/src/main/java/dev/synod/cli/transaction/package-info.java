/**
 * {@code synod request}, {@code synod saga}, {@code synod task} and {@code synod transaction}: list
 * idempotent requests, sagas, tasks and two-phase commits that wait for an operator, and record the
 * decision.
 */
@NullMarked
package dev.synod.cli.transaction;

import org.jspecify.annotations.NullMarked;
