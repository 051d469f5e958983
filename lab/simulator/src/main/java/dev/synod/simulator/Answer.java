package dev.synod.simulator;

import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Response;

/** An answer to a client. */
record Answer(NodeId from, long name, Response response) {}
