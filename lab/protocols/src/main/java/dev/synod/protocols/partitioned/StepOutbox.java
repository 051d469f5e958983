package dev.synod.protocols.partitioned;

import dev.synod.core.protocol.Effect;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Response;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What the parts of a node share: the clock of the step, request numbers, and the effects. */
final class StepOutbox {

  private static final int NODE_BITS = 12;
  private static final int COUNT_BITS = 31;

  private final NodeId self;
  private Consumer<? super Effect> effects = effect -> {};
  private long nowNanos;
  private long writes;
  private long incarnation;
  private long questions;
  private @Nullable SlotReport report;

  StepOutbox(NodeId self) {
    this.self = self;
  }

  void beginStep(long now, Consumer<? super Effect> receiver) {
    nowNanos = now;
    effects = receiver;
    report = null;
  }

  /** The clock at the start of this step. */
  long nowNanos() {
    return nowNanos;
  }

  /** The number of writes since the node started. */
  long writes() {
    return writes;
  }

  void carryOut(Effect effect) {
    if (effect instanceof Effect.Append || effect instanceof Effect.Checkpoint) {
      writes++;
    }
    effects.accept(effect);
  }

  void send(NodeId to, PartitionedMessage message) {
    effects.accept(new Effect.Send(to, message));
  }

  void reply(long ticket, Response response) {
    effects.accept(new Effect.Reply(ticket, response));
  }

  void announce(PartitionedMilestone milestone) {
    effects.accept(new Effect.Announce(milestone));
  }

  /** Sets the number of this start. */
  void restarted(long number) {
    incarnation = number;
  }

  /** A request number that no request of any node has had. */
  long newQuestion() {
    return (((incarnation << COUNT_BITS) | ++questions) << NODE_BITS) | self.number();
  }

  /** The node whose request has this number. */
  static NodeId asker(long question) {
    return new NodeId((int) (question & ((1 << NODE_BITS) - 1)));
  }

  /** Reports what a group's answer shows about a slot. */
  void saw(SlotReport seen) {
    report = seen;
  }

  /** The report of the last step, for invariants; null if there is none. */
  @Nullable SlotReport report() {
    return report;
  }
}
