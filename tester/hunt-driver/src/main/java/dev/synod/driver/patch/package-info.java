/** Verifies repairs in a temporary copy of a project, and writes those that pass as a patch. */
@NullMarked
package dev.synod.driver.patch;

import org.jspecify.annotations.NullMarked;
