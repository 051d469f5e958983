/**
 * Runs a third-party replication library, unchanged, as a {@link dev.synod.core.protocol.Node}.
 *
 * <p>A library expects an executor, a clock, a random generator and a disk whose fsync blocks,
 * whereas a node receives events and emits effects. {@link dev.synod.protocols.adapter.LibraryNode}
 * translates between the two. You write an {@link dev.synod.protocols.adapter.Adapter} that
 * implements the library's own interfaces with a {@link
 * dev.synod.protocols.adapter.NodeEnvironment}.
 *
 * <p>The library must accept these parts as parameters, and must work on a single thread. Test a
 * library that starts its own threads or reads the system clock with {@code synod-junit} instead.
 */
@NullMarked
package dev.synod.protocols.adapter;

import org.jspecify.annotations.NullMarked;
