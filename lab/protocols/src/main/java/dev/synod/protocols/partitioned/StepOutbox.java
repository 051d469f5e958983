package dev.synod.protocols.partitioned;

import dev.synod.core.protocol.Effect;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Outbox;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What the parts of a node share: the clock of the step, request numbers, and the effects. */
final class StepOutbox {

  private static final int NODE_BITS = 12;
  private static final int COUNT_BITS = 31;

  private final NodeId self;
  private final Outbox effects = new Outbox();
  private long nowNanos;
  private long incarnation;
  private long questions;
  private @Nullable SlotReport report;

  StepOutbox(NodeId self) {
    this.self = self;
  }

  void beginStep(long now, Consumer<? super Effect> receiver) {
    nowNanos = now;
    effects.beginStep(receiver);
    report = null;
  }

  /** The clock at the start of this step. */
  long nowNanos() {
    return nowNanos;
  }

  /** The number of writes since the node started. */
  long writes() {
    return effects.writes();
  }

  /** For answers to clients. */
  Outbox effects() {
    return effects;
  }

  void carryOut(Effect effect) {
    if (effect instanceof Effect.Append || effect instanceof Effect.Checkpoint) {
      effects.write(effect);
    } else {
      effects.emit(effect);
    }
  }

  void send(NodeId to, PartitionedMessage message) {
    effects.send(to, message);
  }

  void announce(PartitionedMilestone milestone) {
    effects.announce(milestone);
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
