package dev.synod.simulator.network;

import dev.synod.simulator.fault.Fault;
import dev.synod.simulator.fault.FaultKind;
import dev.synod.simulator.random.Prng;

/**
 * An active fault that affects messages, with its own random stream.
 *
 * @param minimumNanos the minimum delay of an affected message
 * @param maximumNanos the maximum
 */
record MessageFault(
    Fault fault, Effect effect, int perMillion, long minimumNanos, long maximumNanos, Prng random) {

  /** What the fault does to affected messages. */
  enum Effect {
    LOSE,
    COPY,
    HOLD
  }

  /** Starts a fault. */
  static MessageFault of(Fault.OfMessages fault, Prng random) {
    return switch (fault) {
      case Fault.Loss loss -> new MessageFault(loss, Effect.LOSE, loss.perMillion(), 0, 0, random);
      case Fault.Duplication copies ->
          new MessageFault(copies, Effect.COPY, copies.perMillion(), 0, 0, random);
      case Fault.Reordering some ->
          new MessageFault(some, Effect.HOLD, some.perMillion(), 0, some.maximumNanos(), random);
      case Fault.SlowNetwork slow ->
          new MessageFault(
              slow, Effect.HOLD, 1_000_000, slow.minimumNanos(), slow.maximumNanos(), random);
      case Fault.DelaySpike spike ->
          new MessageFault(
              spike,
              Effect.HOLD,
              spike.perMillion(),
              spike.minimumNanos(),
              spike.maximumNanos(),
              random);
    };
  }

  /** Draws whether the next message is affected. */
  boolean occurs() {
    return random.chance(perMillion);
  }

  /** Draws the delay of an affected message. */
  long holdNanos() {
    return random.between(minimumNanos, maximumNanos);
  }

  /** Whether later messages may overtake. */
  boolean reorders() {
    return fault.kind() == FaultKind.REORDERING;
  }
}
