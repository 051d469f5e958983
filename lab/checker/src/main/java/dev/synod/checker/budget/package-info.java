/**
 * Budgets that limit the cost of a check, and the result of a check with its cost.
 *
 * <p>Checking is NP-complete for several guarantees, so every check gets a {@link
 * dev.synod.checker.budget.Budget}: steps, memory, and a condition that stops it. If one runs out,
 * the verdict is {@code Unknown}, with the limit that was reached. Memory is counted before it is
 * allocated, so that a check ends before the heap is full.
 */
@NullMarked
package dev.synod.checker.budget;

import org.jspecify.annotations.NullMarked;
