/**
 * Practical Byzantine fault tolerance, after Castro and Liskov [1, 2]: a replicated store that
 * tolerates f Byzantine members of 3f + 1.
 *
 * <h2>The algorithm</h2>
 *
 * <p>Members move through numbered <b>views</b>; each view has a <b>primary</b>, and the others are
 * <b>backups</b>. Clients send requests to all members. The primary assigns the next <b>sequence
 * number</b> to a batch of them, and sends a <b>pre-prepare</b>. A backup that accepts it sends a
 * <b>prepare</b> to all members. The pre-prepare and matching prepares from a <b>quorum</b> are a
 * <b>prepared certificate</b>: no other batch can get one for this number in this view. A member
 * with the certificate sends a <b>commit</b> to all. A batch with the commits of a quorum survives
 * view changes, and is executed after all earlier batches. Each member answers the client, which
 * accepts an answer that f + 1 of them give.
 *
 * <p>A backup that waits too long for a request to be executed leaves the view and sends its
 * certificates in a <b>view change</b>. The primary of the next view begins it with a <b>new
 * view</b>, which holds the view changes of a quorum and proposes all prepared batches again. Each
 * backup computes the proposals from the view changes too, and enters the view only if they are
 * equal.
 *
 * <p>Members regularly take a <b>checkpoint</b> of their state. One that a quorum has signed is
 * <b>stable</b>: the log before it is discarded, its number is the low <b>watermark</b>, and its
 * signatures prove the state that a member which is behind fetches from any other.
 *
 * <h2>Assumptions</h2>
 *
 * <ul>
 *   <li>At most f of 3f + 1 members lie or lose their disk. All others may crash and restart at any
 *       time: what was reported as flushed survives.
 *   <li>Signatures cannot be forged, and different batches have different digests. Here both are
 *       plain records. A {@link dev.synod.protocols.pbft.Signature} names the member that made it,
 *       and a member can make one only with its own name; a request says whether a client signed
 *       it. Byzantine members can forward messages that others signed, and sign anything in their
 *       own name.
 *   <li>Messages may be lost, duplicated, reordered and delayed. Progress needs periods without
 *       that; safety needs no clock.
 * </ul>
 *
 * <h2>Guarantees</h2>
 *
 * <p>Linearizability, with compare-and-set and transactions, each operation at most once.
 *
 * <h2>Cost</h2>
 *
 * <p>With n members, a batch costs 2n(n - 1) messages, and an operation n requests and n answers.
 * From request to answer pass five messages and three fsyncs in a row: of the pre-prepare, of what
 * was accepted, and of the certificate. The primary works on several batches at a time.
 *
 * <h2>Deviations from the papers</h2>
 *
 * <ul>
 *   <li>Every message is signed, as in section 4 of [1]; authenticators of MACs are faster and open
 *       further attacks [3].
 *   <li>Members write to disk what they promise before they send it, so that all may crash at once.
 *   <li>Quorums have ⌈(n + f + 1) / 2⌉ members, so that any n works; with 3f + 1 that is 2f + 1.
 *   <li>Prepares and certificates bring the requests along, where the paper fetches those that are
 *       missing by their digest. A state is fetched as a whole.
 *   <li>A client sends its request to all members at once, not first to the primary. It has
 *       sessions ({@link dev.synod.protocols.store.Store}) where the paper has timestamps. Each
 *       attempt to open a session is a request of its own.
 *   <li>A member that waits for a view counts members that wait for a later one too: the paper
 *       assumes that every view change arrives.
 *   <li>The primary leaves the last third of the window unused.
 *   <li>Reads are ordered like writes.
 * </ul>
 *
 * <h2>Sources</h2>
 *
 * <ol>
 *   <li>Miguel Castro, Barbara Liskov: Practical Byzantine Fault Tolerance. OSDI 1999.
 *   <li>Miguel Castro, Barbara Liskov: Practical Byzantine Fault Tolerance and Proactive Recovery.
 *       ACM TOCS 2002.
 *   <li>Allen Clement and others: Making Byzantine Fault Tolerant Systems Tolerate Byzantine
 *       Faults. NSDI 2009.
 * </ol>
 */
@NullMarked
package dev.synod.protocols.pbft;

import org.jspecify.annotations.NullMarked;
