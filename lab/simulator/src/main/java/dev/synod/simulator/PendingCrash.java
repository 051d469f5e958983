package dev.synod.simulator;

import dev.synod.core.protocol.Effect;
import dev.synod.simulator.fault.FaultKind;
import dev.synod.simulator.fault.MilestoneFault;

/** A crash during the current step of a node. */
record PendingCrash(FaultKind kind, long downNanos, MilestoneFault.CrashAt.Moment moment) {

  boolean prevents(Effect effect) {
    return switch (moment) {
      case AT_ONCE -> true;
      case UNSENT -> effect instanceof Effect.Send || effect instanceof Effect.Reply;
      case AFTER_STEP -> false;
    };
  }
}
