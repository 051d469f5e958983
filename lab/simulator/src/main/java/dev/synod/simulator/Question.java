package dev.synod.simulator;

import dev.synod.core.protocol.Request;

/** A client's request. It has a ticket if all nodes get it. */
record Question(long ticket, long name, Request request) {
  static final long NO_TICKET = 0;
}
