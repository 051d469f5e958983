package dev.synod.protocols.replication;

import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Outbox;
import dev.synod.core.protocol.Response;
import org.jspecify.annotations.Nullable;

/** An operator's request to transfer the leadership to another voter. There is one at a time. */
public final class TransferRequest {

  private final NodeId self;
  private final Outbox outbox;
  private @Nullable NodeId target;
  private long ticket;

  /** No transfer is in progress. */
  public TransferRequest(NodeId self, Outbox outbox) {
    this.self = self;
    this.outbox = outbox;
  }

  /** The target of the transfer; null if there is none. */
  public @Nullable NodeId target() {
    return target;
  }

  /** Whether the transfer begins. If not, the operator is answered. */
  public boolean accept(long requestTicket, NodeId to, boolean isVoter) {
    if (to.equals(self)) {
      outbox.reply(requestTicket, new Response.Done());
    } else if (target != null) {
      outbox.refuse(requestTicket, "leadership is being transferred to " + target);
    } else if (!isVoter) {
      outbox.refuse(requestTicket, to + " is not a voter");
    } else {
      target = to;
      ticket = requestTicket;
      return true;
    }
    return false;
  }

  /** Whether a transfer is in progress. If so, sends the client to the next leader. */
  public boolean redirects(long clientTicket) {
    if (target != null) {
      outbox.reply(clientTicket, new Response.NotLeader(target));
    }
    return target != null;
  }

  /** The node follows this leader now. */
  public void following(NodeId leader) {
    if (leader.equals(target)) {
      answer(new Response.Done());
    }
    forget();
  }

  /** Ends the transfer with an answer to the operator. */
  public void answer(Response response) {
    outbox.reply(ticket, response);
    forget();
  }

  /** Ends a transfer without an answer. */
  public void forget() {
    target = null;
  }
}
