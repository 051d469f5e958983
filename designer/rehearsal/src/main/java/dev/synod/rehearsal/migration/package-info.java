/** Executes a generated migration plan on the user's schema, while clients write. */
@NullMarked
package dev.synod.rehearsal.migration;

import org.jspecify.annotations.NullMarked;
