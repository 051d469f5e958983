/**
 * A deterministic simulator for any {@link dev.synod.core.protocol.Protocol}, with virtual time and
 * faults.
 *
 * <p>Create a {@link dev.synod.simulator.World} from a {@link dev.synod.simulator.WorldSpec} and
 * run it to an instant of virtual time. The run depends on the spec alone: the same spec gives the
 * same {@link dev.synod.simulator.World#traceHash trace hash} in every process. One thread runs a
 * world. Many worlds can run in parallel and share a {@link
 * dev.synod.simulator.network.DelayModel}.
 *
 * <h2>Semantics</h2>
 *
 * <ul>
 *   <li>A step of a node takes no time, unless the node is slow or has {@link
 *       dev.synod.simulator.network.ServiceTimes}: then it processes one operation at a time, in
 *       order of arrival. The node's effects are carried out in order. After each step the
 *       protocol's invariants check the node.
 *   <li>The delay of a message is drawn from its link's distribution, so messages may overtake each
 *       other unless the network is ordered. A message to a node that is down is lost; one to a
 *       paused node waits. A partition drops what is sent or arrives while it lasts.
 *   <li>A message from a node to itself arrives at the same instant, as a separate event, and costs
 *       no service time. A protocol can therefore treat its own node like the others.
 *   <li>A promise is sent when the writes before it are durable, before the node is told so. Any
 *       other message is sent at once. Syncs are described in {@link dev.synod.simulator.Disk}.
 *   <li>A crash discards the node's state, timers, waiting promises and unanswered requests; a
 *       prefix of its unsynced writes survives. A restart creates a new node and starts it with the
 *       journal from the disk.
 *   <li>A node's clock has an arbitrary offset, drifts and jumps, and never goes back. The node's
 *       timers use that clock.
 *   <li>Clients are on machines that never fail, and use the same network. In a partition a client
 *       is on the side of its nearest node. If several nodes are equally near, the clients are
 *       spread over them.
 *   <li>At the healing all faults end. Only nodes with bit rot stay down.
 * </ul>
 *
 * <h2>Costs</h2>
 *
 * <p>An event costs time in the logarithm of the number of pending events. A recorded world keeps
 * every message and is slow; other worlds keep no history.
 */
@NullMarked
package dev.synod.simulator;

import org.jspecify.annotations.NullMarked;
