package dev.synod.protocols.pbft;

import dev.synod.protocols.store.StoreSnapshot;
import java.util.List;

/**
 * The replicated state after a sequence number.
 *
 * @param opened the requests that opened the latest sessions, the oldest first
 */
record PbftSnapshot(long sequence, StoreSnapshot store, List<Opened> opened) {

  /** The initial state. */
  static final PbftSnapshot EMPTY = new PbftSnapshot(0, StoreSnapshot.EMPTY, List.of());

  PbftSnapshot {
    opened = List.copyOf(opened);
  }

  /** A session, and the ticket of the request that opened it. */
  record Opened(long ticket, long session) {}

  int bytes() {
    return store.bytes() + 16 * opened.size();
  }
}
