package dev.synod.protocols.multileader;

import static org.assertj.core.api.Assertions.fail;

import dev.synod.core.guarantee.Consistency;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Value;
import dev.synod.core.protocol.Request;
import dev.synod.core.protocol.Response;
import dev.synod.core.protocol.SessionToken;

/** A client with a session, which it opens at the first member that it calls. */
final class SessionClient {

  private final Regions regions;
  private final Consistency level;
  private long session;
  private long sequence;
  private SessionToken seen = SessionToken.NOTHING;

  SessionClient(Regions regions, Consistency level) {
    this.regions = regions;
    this.level = level;
  }

  SessionClient(Regions regions) {
    this(regions, Consistency.CAUSAL_CONVERGENCE);
  }

  /** Asks, and returns the ticket. */
  long ask(int member, Operation operation) {
    if (session == 0) {
      long ticket = regions.ask(member, new Request.OpenSession());
      if (regions.answer(ticket) instanceof Response.SessionOpened(long opened)) {
        session = opened;
      }
    }
    sequence++;
    return regions.ask(
        member, new Request.Operate(session, sequence, sequence - 1, seen, operation, level));
  }

  /** Takes the answer. */
  Value take(long ticket) {
    if (regions.answer(ticket) instanceof Response.Answered(Value result, SessionToken more)) {
      seen = seen.and(more);
      return result;
    }
    return fail("answered with " + regions.answer(ticket));
  }

  /** Asks within a region, to which other regions say nothing meanwhile. */
  Value get(int member, Operation operation, int... region) {
    long ticket = ask(member, operation);
    regions.settle(sent -> isOf(sent.from(), region) && isOf(sent.to(), region));
    return take(ticket);
  }

  private static boolean isOf(int member, int... region) {
    for (int other : region) {
      if (other == member) {
        return true;
      }
    }
    return false;
  }
}
