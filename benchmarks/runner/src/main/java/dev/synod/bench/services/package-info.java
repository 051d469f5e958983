/**
 * Compares the simulation of overload with real Spring Boot services and PostgreSQL, and what
 * {@code init --from} reads from their traces with what they did. The method is described in {@code
 * docs/reference/measurements.md}.
 */
@NullMarked
package dev.synod.bench.services;

import org.jspecify.annotations.NullMarked;
