/**
 * The common part of the stores in relational databases. {@link dev.synod.stores.jdbc.JdbcStore}
 * checks limits, retries lost races, classifies failures, reads and scans. A {@link
 * dev.synod.stores.jdbc.Dialect} has what differs between databases: the atomic operation,
 * transactions and error codes.
 *
 * <p>Applications use one of the stores for H2, PostgreSQL or MariaDB.
 */
@NullMarked
package dev.synod.stores.jdbc;

import org.jspecify.annotations.NullMarked;
