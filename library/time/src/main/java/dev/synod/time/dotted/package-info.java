/**
 * Dotted version vector sets: the concurrent values (siblings) of a key in a replicated store,
 * without lost writes and without growing sets of siblings.
 *
 * <p>Plain version vectors do not achieve this. With an entry for each <em>server</em>, one of two
 * concurrent writes through the same server looks newer than the other, which is lost. If the store
 * keeps both, it cannot detect later that one was overwritten, and every read-write cycle adds a
 * sibling (<em>sibling explosion</em>). With an entry for each <em>client</em> nothing is lost, but
 * the vector grows with the number of all clients.
 *
 * <p>A <em>dot</em> identifies the event that wrote a value; the vector has the events that the
 * writer had seen. A write replaces a value if its context contains the value's dot. In {@link
 * dev.synod.time.dotted.DottedVersionVectorSet} all siblings of a key share one vector, and the
 * position of a value in its server's list gives its dot. So the cost is one counter for each
 * server that accepted writes.
 *
 * <ol>
 *   <li>N. Preguiça, C. Baquero, P. S. Almeida, V. Fonte, R. Gonçalves, "Dotted Version Vectors:
 *       Logical Clocks for Optimistic Replication", arXiv 1011.5808, 2010; brief announcement, PODC
 *       2012.
 *   <li>P. S. Almeida, C. Baquero, R. Gonçalves, N. Preguiça, V. Fonte, "Scalable and Accurate
 *       Causality Tracking for Eventually Consistent Stores", DAIS 2014.
 * </ol>
 */
@NullMarked
package dev.synod.time.dotted;

import org.jspecify.annotations.NullMarked;
