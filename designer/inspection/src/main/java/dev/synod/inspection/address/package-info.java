/** The parts of addresses that MongoDB, etcd and Cassandra have in common, and TLS for clients. */
@NullMarked
package dev.synod.inspection.address;

import org.jspecify.annotations.NullMarked;
