package dev.synod.protocols.paxos;

import dev.synod.core.protocol.Response;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads below linearizable. Any member answers them from its own store, once that contains what the
 * session has seen.
 */
final class LocalReads {

  private record Waiting(long ticket, String key, long seen, long sinceNanos) {}

  private final PaxosState state;
  private final Learner learner;

  /** Waiting reads, the oldest first. */
  private final List<Waiting> waiting = new ArrayList<>();

  LocalReads(PaxosState state, Learner learner) {
    this.state = state;
    this.learner = learner;
  }

  void request(long ticket, String key, long seen) {
    if (!state.configuration().isMember(state.self)) {
      state.outbox.reply(ticket, new Response.NotLeader(state.leader));
    } else if (seen <= learner.applied()) {
      answer(ticket, key);
    } else if (waiting.size() >= PaxosConfig.WAITING_READS) {
      state.outbox.reply(ticket, new Response.Refused(waiting.size() + " reads wait at this node"));
    } else {
      waiting.add(new Waiting(ticket, key, seen, state.nowNanos));
    }
  }

  /** Answers the reads whose slot is applied. */
  void advance() {
    if (!waiting.isEmpty()) {
      waiting.removeIf(read -> {
        boolean applied = read.seen <= learner.applied();
        if (applied) {
          answer(read.ticket, read.key);
        }
        return applied;
      });
    }
  }

  /**
   * Gives up reads that have waited for an election timeout. This node may be partitioned, or a
   * client may ask for a slot that does not exist.
   */
  void expire() {
    while (!waiting.isEmpty() && isOverdue(waiting.getFirst())) {
      Waiting read = waiting.removeFirst();
      state.outbox.reply(
          read.ticket,
          state.isLeader()
              ? new Response.Refused("slot " + read.seen + " is not chosen")
              : new Response.NotLeader(state.leader));
    }
  }

  private boolean isOverdue(Waiting read) {
    return state.nowNanos - read.sinceNanos >= state.config.electionNanos();
  }

  private void answer(long ticket, String key) {
    state.outbox.reply(ticket, new Response.Answered(learner.store().read(key), learner.applied()));
  }
}
