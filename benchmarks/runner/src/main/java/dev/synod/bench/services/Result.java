package dev.synod.bench.services;

import dev.synod.design.overload.OverloadResult.Effect;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The predicted or the observed effect of a fault.
 *
 * @param goodput the share of the requests during the fault that succeeded in time
 * @param recoverySeconds from the end of the fault; null if the system did not recover
 * @param doubts why the host did not allow a valid measurement; empty if it did
 */
record Result(
    Effect effect, double goodput, @Nullable Integer recoverySeconds, List<String> doubts) {

  /** An unknown verdict is never right, and neither is one that a valid run did not confirm. */
  boolean confirms(Result predicted) {
    return doubts.isEmpty() && effect == predicted.effect;
  }
}
