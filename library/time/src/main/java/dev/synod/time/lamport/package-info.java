/**
 * Lamport clocks, which order all events totally.
 *
 * <p>A node counts its events, and sets its count above that of each received message. So if {@code
 * a} happened before {@code b} then {@code C(a) < C(b)} (the clock condition). With the node's
 * number to break ties the timestamps are totally ordered, and every node that sorts the same
 * events gets the same sequence, which respects causality. Timestamps do not show whether two
 * events are concurrent; use a {@link dev.synod.time.vector.VectorClock} for that.
 *
 * <p>Cost: 64 bits a node and 128 a timestamp; no additional messages. A position in the order is
 * final only when every node has sent a greater timestamp over a FIFO link. To deliver messages in
 * one order as they arrive, see {@link dev.synod.time.broadcast.TotalOrderBroadcast}.
 *
 * <p>Source: L. Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System", CACM
 * 21(7), 1978.
 */
@NullMarked
package dev.synod.time.lamport;

import org.jspecify.annotations.NullMarked;
