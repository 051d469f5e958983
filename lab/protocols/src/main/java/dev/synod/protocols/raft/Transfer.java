package dev.synod.protocols.raft;

import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Response;
import dev.synod.protocols.replication.TransferRequest;
import org.jspecify.annotations.Nullable;

/**
 * Transfers leadership to another voter: refuses new requests, brings the target's log up to date,
 * and tells it to start an election. Gives up after an election timeout (section 3.10).
 */
final class Transfer {

  private final RaftState state;
  private final Replication replication;
  private final Reads reads;
  private final TransferRequest request;
  private boolean told;

  Transfer(RaftState state, Replication replication, Reads reads, TransferRequest request) {
    this.state = state;
    this.replication = replication;
    this.reads = reads;
    this.request = request;
  }

  void begin(long ticket, NodeId to) {
    if (request.accept(ticket, to, state.log.configuration().isVoter(to))) {
      told = false;
      state.outbox.setTimer(RaftTimer.TRANSFER, state.config.electionNanos());
      advance();
    }
  }

  /** Tells the target to start an election once its log is complete. */
  void advance() {
    NodeId target = request.target();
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
    if (request.target() != null && !told) {
      request.answer(
          new Response.Refused(request.target() + " did not catch up within an election timeout"));
    }
    request.forget();
  }

  /** The node is not the leader any more. If the target was not told, the transfer has failed. */
  void abandon(@Nullable NodeId leader) {
    if (request.target() != null && !told) {
      request.answer(new Response.NotLeader(leader));
    }
  }
}
