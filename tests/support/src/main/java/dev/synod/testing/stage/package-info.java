/**
 * Selects the tests of a CI stage, and records what they cost. JUnit loads the filter and the
 * listener as services. Both do nothing unless {@code ./synod test} sets their properties.
 */
@NullMarked
package dev.synod.testing.stage;

import org.jspecify.annotations.NullMarked;
