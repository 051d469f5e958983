/**
 * The replicated state machine of the protocols: a key-value store with client sessions.
 *
 * <p>A protocol puts {@link dev.synod.protocols.store.Command commands} into one order, and each
 * node applies them to its own {@link dev.synod.protocols.store.Store}. The store is deterministic:
 * the same commands at the same positions give the same content. Digests of the content, which each
 * command updates at the cost of the affected key and session, show whether two stores differ.
 *
 * <h2>Sessions</h2>
 *
 * <p>A command may be ordered twice, since a client repeats it if there is no answer. The session
 * prevents a second effect: the store remembers the answers to the session's commands that the
 * client has not acknowledged, and repeats the answer (Ongaro, Consensus: Bridging Theory and
 * Practice, 2014, section 6.3). Two limits bound the memory. Both depend on the order of commands
 * alone, so that all nodes forget the same:
 *
 * <ul>
 *   <li>The number of sessions is limited. Opening one more expires the least recently used one.
 *   <li>The number of answers in a session is limited. One more drops the answer with the lowest
 *       sequence number, and all lower ones count as acknowledged from then on.
 * </ul>
 *
 * <p>A command whose session or answer is forgotten has no effect, and gets the answer {@link
 * dev.synod.core.protocol.Response.SessionExpired}.
 *
 * <h2>Reads</h2>
 *
 * <p>A read needs no command. {@link dev.synod.protocols.store.WaitingReads} answers it from a
 * node's own store, once that has applied what the read has to see.
 *
 * <h2>Moving parts of a store</h2>
 *
 * <p>{@link dev.synod.protocols.store.PrefixOperations} has operations on all keys with a common
 * prefix, with which a protocol moves them to another store. Clients do not have these operations.
 */
@NullMarked
package dev.synod.protocols.store;

import org.jspecify.annotations.NullMarked;
