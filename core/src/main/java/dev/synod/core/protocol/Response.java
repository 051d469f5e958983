package dev.synod.core.protocol;

import dev.synod.core.history.Value;
import org.jspecify.annotations.Nullable;

/** A node's answer to a request. No answer at all leaves the outcome unknown. */
public sealed interface Response {

  /** The session is open. */
  record SessionOpened(long session) implements Response {}

  /**
   * The operation took effect, now or at an earlier attempt, and returned this.
   *
   * @param seen the token for later operations of the session
   */
  record Answered(Value result, SessionToken seen) implements Response {

    /** An answer of a store with a total order of writes, at a position in that order. */
    public Answered(Value result, long position) {
      this(result, new SessionToken.Position(position));
    }
  }

  /** The reconfiguration or transfer is complete. */
  record Done() implements Response {}

  /**
   * This node does not serve the request, and this attempt had no effect and never will.
   *
   * @param hint the node to ask instead, if known
   */
  record NotLeader(@Nullable NodeId hint) implements Response {}

  /** The request cannot be served, and this attempt had no effect and never will. */
  record Refused(String reason) implements Response {}

  /**
   * The store no longer remembers the session, so it did not carry out this attempt; whether an
   * earlier attempt took effect is not known any more.
   */
  record SessionExpired() implements Response {}
}
