/**
 * The rows that a call reads and writes. {@link dev.synod.junit.hunt.rows.RowUse} applies the
 * conditions of the observed SQL to the rows before the call. A condition that is not understood
 * selects all rows, so two calls are never taken for independent by mistake.
 */
@Internal
@NullMarked
package dev.synod.junit.hunt.rows;

import dev.synod.core.api.Internal;
import org.jspecify.annotations.NullMarked;
