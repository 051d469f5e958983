/** Cassandra 4.1 and later, by its schema and the virtual tables of each node, without JMX. */
@NullMarked
package dev.synod.inspection.cassandra;

import org.jspecify.annotations.NullMarked;
