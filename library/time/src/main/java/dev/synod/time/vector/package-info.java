/**
 * Vector clocks: they show which events happened before which, and which are concurrent.
 *
 * <p>A {@link dev.synod.time.vector.VectorClock} counts, for each node, the events of that node
 * that are known. With it {@code a} happened before {@code b} <em>if and only if</em> {@code V(a) <
 * V(b)} (strong clock condition; Mattern 1989, theorem 5), so it distinguishes concurrent events
 * from ordered ones. It has an entry for each node that ever issued an event; in general, n nodes
 * need n entries (Charron-Bost, IPL 1991).
 *
 * <h2>Nodes</h2>
 *
 * <p>A node is a number of 64 bits, not negative, that is never used for another node. Number the
 * members of a cluster from 0, for short encodings, or draw 63 random bits (a million nodes collide
 * with probability 5 in 100 million). A node that has lost its counter needs a new number, since it
 * would otherwise repeat old events. Clients are not nodes: with one entry for each client, clocks
 * grow without bound, and with one entry for all, updates are lost; see {@link
 * dev.synod.time.dotted}.
 *
 * <h2>Growth</h2>
 *
 * <p>Entries are removed only by a {@link dev.synod.time.vector.StableCut}, whose documentation has
 * the proof, never by size or age.
 *
 * <h2>Sources</h2>
 *
 * <ol>
 *   <li>C. Fidge, "Timestamps in Message-Passing Systems That Preserve the Partial Ordering", ACSC
 *       1988.
 *   <li>F. Mattern, "Virtual Time and Global States of Distributed Systems", 1989.
 *   <li>D. S. Parker et al., "Detection of Mutual Inconsistency in Distributed Systems", IEEE TSE
 *       1983: version vectors.
 *   <li>C. Baquero, P. S. Almeida, A. Shoker, "Making Operation-Based CRDTs Operation-Based", DAIS
 *       2014: causal stability.
 * </ol>
 */
@NullMarked
package dev.synod.time.vector;

import org.jspecify.annotations.NullMarked;
