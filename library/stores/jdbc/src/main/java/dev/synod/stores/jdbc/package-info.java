/**
 * Shared code for the stores backed by relational databases. {@link
 * dev.synod.stores.jdbc.JdbcStore} checks limits, retries write conflicts, classifies failures, and
 * implements reads and scans. A {@link dev.synod.stores.jdbc.Dialect} provides the
 * database-specific parts: the atomic operation, transactions and error codes.
 *
 * <p>Task stores share {@link dev.synod.stores.jdbc.TaskCalls}, and those for H2 and MariaDB also
 * {@link dev.synod.stores.jdbc.TaskTable}.
 *
 * <p>Applications use the H2, PostgreSQL or MariaDB store, and need only {@link
 * dev.synod.stores.jdbc.Schema} from this package.
 */
@NullMarked
package dev.synod.stores.jdbc;

import org.jspecify.annotations.NullMarked;
