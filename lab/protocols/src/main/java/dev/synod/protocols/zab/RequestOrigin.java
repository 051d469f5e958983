package dev.synod.protocols.zab;

import dev.synod.core.protocol.NodeId;

/**
 * Identifies a client's request.
 *
 * @param peer to which the client is connected
 * @param incarnation the number of that peer's start
 * @param number of the request in that incarnation
 */
record RequestOrigin(NodeId peer, long incarnation, long number) {}
