/**
 * The capabilities of each engine, and the resulting guarantees of each pattern. The reference page
 * is generated from this table, and the tests of the stores check it.
 */
@NullMarked
package dev.synod.patterns.reference;

import org.jspecify.annotations.NullMarked;
