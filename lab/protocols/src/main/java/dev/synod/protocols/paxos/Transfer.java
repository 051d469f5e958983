package dev.synod.protocols.paxos;

import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Response;
import org.jspecify.annotations.Nullable;

/**
 * Transfers leadership to another voter: refuses new requests, and tells the target to begin a
 * ballot, in whose first phase it learns what it lacks. Gives up after an election timeout.
 */
final class Transfer {

  private final PaxosState state;
  private final Reads reads;
  private @Nullable NodeId target;
  private long ticket;

  Transfer(PaxosState state, Reads reads) {
    this.state = state;
    this.reads = reads;
  }

  /** Starts to lead. Transfers of earlier ballots are over. */
  void begin() {
    target = null;
  }

  /** The target of the transfer; null if there is none. */
  @Nullable NodeId target() {
    return target;
  }

  void request(long requestTicket, NodeId to) {
    if (to.equals(state.self)) {
      state.outbox.reply(requestTicket, new Response.Done());
    } else if (target != null) {
      state.outbox.refuse(requestTicket, "leadership is being transferred to " + target);
    } else if (!state.configuration().isVoter(to)) {
      state.outbox.refuse(requestTicket, to + " is not a voter");
    } else {
      target = to;
      ticket = requestTicket;
      state.outbox.setTimer(PaxosTimer.TRANSFER, state.config.electionNanos());
      tell(to);
    }
  }

  /** Asks another node to lead, without waiting for the result. */
  void tell(NodeId to) {
    reads.forfeitLease();
    state.outbox.announce(new PaxosMilestone.TransferStarted(state.promised(), to));
    state.outbox.send(to, new PaxosMessage.TakeOver(state.promised()));
  }

  /**
   * The transfer has timed out. The target may still become leader, so the client gets no answer.
   */
  void timedOut() {
    target = null;
  }

  /** The node follows this leader now. */
  void following(NodeId leader) {
    if (leader.equals(target)) {
      state.outbox.reply(ticket, new Response.Done());
    }
    target = null;
  }
}
