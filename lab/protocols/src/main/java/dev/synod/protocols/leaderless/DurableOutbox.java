package dev.synod.protocols.leaderless;

import dev.synod.core.protocol.Effect;
import dev.synod.core.protocol.JournalRecord;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Response;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Emits the effects of a member's parts, and counts its writes. */
final class DurableOutbox {

  private static final int LEAST_RECORDS = 1_000;

  private final Supplier<List<JournalRecord>> state;
  private Consumer<? super Effect> effects = effect -> {};
  private long writes;
  private long records;
  private long mostRecords = LEAST_RECORDS;

  /**
   * An outbox without effects.
   *
   * @param state the records that replace the journal at a checkpoint
   */
  DurableOutbox(Supplier<List<JournalRecord>> state) {
    this.state = state;
  }

  /** A step begins. */
  void to(Consumer<? super Effect> receiver) {
    effects = receiver;
  }

  void accept(Effect effect) {
    effects.accept(effect);
  }

  void send(NodeId to, LeaderlessMessage message) {
    effects.accept(new Effect.Send(to, message));
  }

  void reply(long ticket, Response response) {
    effects.accept(new Effect.Reply(ticket, response));
  }

  void refuse(long ticket, String reason) {
    reply(ticket, new Response.Refused(reason));
  }

  void announce(LeaderlessMilestone milestone) {
    effects.accept(new Effect.Announce(milestone));
  }

  /**
   * Appends a record. After many records a checkpoint replaces the journal.
   *
   * @return the number of writes that must be durable for this record to be durable
   */
  long append(LeaderlessRecord record) {
    writes++;
    records++;
    if (records <= mostRecords) {
      effects.accept(new Effect.Append(record));
    } else {
      List<JournalRecord> all = state.get();
      effects.accept(new Effect.Checkpoint(all));
      records = all.size();
      mostRecords = LEAST_RECORDS + 2 * records;
    }
    effects.accept(Effect.Sync.SYNC);
    return writes;
  }
}
