/** Queries to a production server: read-only, in one connection, each with a time limit. */
@NullMarked
package dev.synod.inspection.sql;

import org.jspecify.annotations.NullMarked;
