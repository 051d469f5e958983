package dev.synod.protocols.zab;

import java.util.ArrayList;
import java.util.List;

/**
 * Answers sync requests: how far is the order committed (USENIX ATC 2010, section 4.4)? A quorum
 * first confirms that this peer still leads, since another one may have been elected. Requests that
 * arrive meanwhile share the next round.
 */
final class SyncRequests {

  private final PeerState state;
  private final ZabLeader leading;
  private List<RequestOrigin> waiting = new ArrayList<>();
  private List<RequestOrigin> confirming = new ArrayList<>();
  private long confirmingRound;
  private long zxid;

  SyncRequests(PeerState state, ZabLeader leading) {
    this.state = state;
    this.leading = leading;
  }

  /** Forgets the requests of earlier epochs. */
  void begin() {
    waiting.clear();
    confirming.clear();
  }

  void add(RequestOrigin caller) {
    if (state.config.confirmedSyncs()) {
      waiting.add(caller);
      advance();
    } else {
      answer(caller, leading.committed());
    }
  }

  /** Answers confirmed requests, and starts a round for waiting ones. */
  void advance() {
    if (!confirming.isEmpty() && leading.agreedRound() >= confirmingRound) {
      List<RequestOrigin> confirmed = confirming;
      confirming = new ArrayList<>();
      confirmed.forEach(caller -> answer(caller, zxid));
    }
    if (confirming.isEmpty() && !waiting.isEmpty()) {
      confirming = waiting;
      waiting = new ArrayList<>();
      zxid = leading.committed();
      confirmingRound = leading.ping();
      advance();
    }
  }

  private void answer(RequestOrigin caller, long committed) {
    state.outbox.send(caller.peer(), new ZabMessage.Synced(caller, committed));
  }
}
