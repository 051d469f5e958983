package dev.synod.prover.run;

import dev.synod.core.guarantee.Guarantee;
import dev.synod.core.guarantee.Verdict;
import dev.synod.core.guarantee.Witness;
import dev.synod.core.history.Call;
import dev.synod.core.history.History;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Outcome;
import dev.synod.core.history.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Of the clients that try to move an item on from the same state, one succeeds at most. Unique
 * keys, gapless sequences, upper bounds and orders of states all rest on this.
 *
 * @param prefix of the items' keys
 */
public record OneWinner(Guarantee guarantee, String prefix) implements HistoryProperty {

  @Override
  public Verdict judge(History history, BooleanSupplier stop) {
    Map<Operation, Call> winners = new HashMap<>();
    for (Call call : history.calls()) {
      if (call.operation() instanceof Operation.CompareAndSet move
          && move.key().startsWith(prefix)
          && call.outcome().equals(new Outcome.Ok(Value.TRUE))) {
        Call before = winners.put(move, call);
        if (before != null) {
          String explanation =
              "two clients changed %s from %s to %s"
                  .formatted(move.key(), move.expected(), move.update());
          return new Verdict.Violated(
              new Witness.OfCalls(guarantee, explanation, List.of(before, call), call));
        }
      }
    }
    return new Verdict.Holds(new Verdict.Effort(history.size(), 0));
  }
}
