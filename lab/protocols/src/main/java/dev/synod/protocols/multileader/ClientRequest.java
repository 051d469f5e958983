package dev.synod.protocols.multileader;

import dev.synod.core.guarantee.Consistency;
import dev.synod.core.protocol.Request;
import dev.synod.time.vector.VectorClock;

/** A client's request, and its time. */
record ClientRequest(long sinceNanos, long ticket, Request.Operate request) {

  /** The session's context. */
  SessionContext seen() {
    return SessionContext.of(request.seen());
  }

  /** The updates that the answer must include. */
  VectorClock needed() {
    return request.level() == Consistency.EVENTUAL ? VectorClock.empty() : seen().clock();
  }
}
