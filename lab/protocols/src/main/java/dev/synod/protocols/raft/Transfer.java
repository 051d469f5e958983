package dev.synod.protocols.raft;

import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Response;
import org.jspecify.annotations.Nullable;

/**
 * Transfers leadership to another voter: refuses new requests, brings the target's log up to date,
 * and tells it to start an election. Gives up after an election timeout (section 3.10).
 */
final class Transfer {

  private final RaftState state;
  private final Replication replication;
  private final Reads reads;
  private @Nullable NodeId target;
  private long ticket;
  private boolean told;

  Transfer(RaftState state, Replication replication, Reads reads) {
    this.state = state;
    this.replication = replication;
    this.reads = reads;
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
    } else if (!state.log.configuration().isVoter(to)) {
      state.outbox.refuse(requestTicket, to + " is not a voter");
    } else {
      target = to;
      ticket = requestTicket;
      told = false;
      state.outbox.setTimer(RaftTimer.TRANSFER, state.config.electionNanos());
      advance();
    }
  }

  /** Tells the target to start an election once its log is complete. */
  void advance() {
    if (target == null || told) {
      return;
    }
    Progress progress = replication.progress(target);
    if (progress != null && progress.match() == state.log.lastIndex()) {
      told = true;
      reads.forfeitLease();
      state.outbox.announce(new RaftMilestone.TransferStarted(state.term(), target));
      state.outbox.send(target, new RaftMessage.TimeoutNow(state.term()));
    }
  }

  /**
   * The transfer has timed out. If the target was told, it may still become leader, so the client
   * gets no answer.
   */
  void timedOut() {
    if (target != null && !told) {
      state.outbox.refuse(ticket, target + " did not catch up within an election timeout");
    }
    target = null;
  }

  /** Starts a term as leader. */
  void begin() {
    target = null;
  }

  /** The node is not the leader any more. If the target was not told, the transfer has failed. */
  void abandon(@Nullable NodeId leader) {
    if (target != null && !told) {
      state.outbox.reply(ticket, new Response.NotLeader(leader));
      target = null;
    }
  }

  /** The node follows this leader now. */
  void following(NodeId leader) {
    if (target == null) {
      return;
    }
    if (leader.equals(target)) {
      state.outbox.reply(ticket, new Response.Done());
    }
    target = null;
  }
}
