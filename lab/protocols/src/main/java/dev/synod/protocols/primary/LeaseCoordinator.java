package dev.synod.protocols.primary;

import dev.synod.core.protocol.Event;
import dev.synod.core.protocol.JournalRecord;
import dev.synod.core.protocol.JournaledNode;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Outbox;
import java.util.List;

/** A machine beside the members that only runs a part of the consensus store, like etcd. */
final class LeaseCoordinator implements JournaledNode.Member {

  private final ConsensusStore store;
  private long requests;

  /** The journal, until the start. */
  private List<JournalRecord> journal;

  LeaseCoordinator(NodeId self, PrimaryStandby config, Outbox outbox, List<JournalRecord> journal) {
    this.journal = journal;
    store =
        new ConsensusStore(
            self, config, outbox, () -> ++requests, List::of, (number, response) -> {});
  }

  @Override
  public void start(long nowNanos) {
    store.start(nowNanos, journal);
    journal = List.of();
  }

  @Override
  public void on(long nowNanos, Event event) {
    store.on(nowNanos, event);
  }

  @Override
  public String summary() {
    return "coordinator, " + store.summary();
  }
}
