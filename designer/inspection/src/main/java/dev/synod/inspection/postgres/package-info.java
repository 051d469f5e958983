/**
 * PostgreSQL 13 and later, by its catalogue and statistics. It needs the right {@code pg_monitor}.
 */
@NullMarked
package dev.synod.inspection.postgres;

import org.jspecify.annotations.NullMarked;
