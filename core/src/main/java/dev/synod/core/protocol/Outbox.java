package dev.synod.core.protocol;

import java.util.List;
import java.util.function.Consumer;

/**
 * Emits the effects of a node's steps, counts its writes, and syncs the writes of each step once.
 */
public final class Outbox {

  private Consumer<? super Effect> effects = effect -> {};
  private long writes;
  private boolean unsynced;

  /** An outbox for all steps of one node. */
  public Outbox() {}

  /** Begins a step, whose effects go to the given receiver. */
  public void beginStep(Consumer<? super Effect> receiver) {
    effects = receiver;
  }

  /** Ends the step, and emits a sync if it wrote anything. */
  public void endStep() {
    if (unsynced) {
      unsynced = false;
      effects.accept(Effect.Sync.SYNC);
    }
  }

  /** How many writes were emitted since the node started. */
  public long writes() {
    return writes;
  }

  /** Adds a record to the journal. */
  public void append(JournalRecord record) {
    write(new Effect.Append(record));
  }

  /** Replaces the whole journal by these records. */
  public void checkpoint(List<JournalRecord> records) {
    write(new Effect.Checkpoint(records));
  }

  /** Emits an append or a checkpoint. */
  public void write(Effect effect) {
    effects.accept(effect);
    writes++;
    unsynced = true;
  }

  /** Emits an effect that is not a write. */
  public void emit(Effect effect) {
    effects.accept(effect);
  }

  /** Sends a message to a member, or to the node itself. */
  public void send(NodeId to, Message message) {
    effects.accept(new Effect.Send(to, message));
  }

  /** Answers a client. */
  public void reply(long ticket, Response response) {
    effects.accept(new Effect.Reply(ticket, response));
  }

  /** Refuses a client's request, which has no effect. */
  public void refuse(long ticket, String reason) {
    reply(ticket, new Response.Refused(reason));
  }

  /** Announces a milestone. */
  public void announce(Milestone milestone) {
    effects.accept(new Effect.Announce(milestone));
  }

  /** Sets a timer to a span between two bounds, by the node's own clock. */
  public void setTimer(Timer timer, long minimumNanos, long maximumNanos) {
    effects.accept(new Effect.SetTimer(timer, minimumNanos, maximumNanos));
  }

  /** Sets a timer, by the node's own clock. */
  public void setTimer(Timer timer, long nanos) {
    setTimer(timer, nanos, nanos);
  }

  /** Stops a timer, if it runs. */
  public void cancelTimer(Timer timer) {
    effects.accept(new Effect.CancelTimer(timer));
  }
}
