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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Of the clients that try to move an item on from the same state, one succeeds at most. Unique
 * keys, gapless sequences, upper bounds and orders of states all rest on this.
 *
 * @param prefix of the items' keys
 * @param consequence what two winners mean for the invariant, as the end of a sentence
 */
public record OneWinner(Guarantee guarantee, String prefix, String consequence)
    implements HistoryProperty {

  @Override
  public Verdict judge(History history, BooleanSupplier stop) {
    Map<Operation, Call> winners = new HashMap<>();
    for (Call call : history.calls()) {
      Value state = nextState(call);
      if (state != null && call.operation().key().startsWith(prefix)) {
        Call before = winners.put(call.operation(), call);
        if (before != null) {
          String explanation =
              "two clients were told that they had changed %s to %s, so %s"
                  .formatted(call.operation().key(), state, consequence);
          return new Verdict.Violated(
              new Witness.OfCalls(guarantee, explanation, List.of(before, call), call));
        }
      }
    }
    return new Verdict.Holds(new Verdict.Effort(history.size(), 0));
  }

  @Override
  public boolean isTestedBy(Stream<Call> calls) {
    return calls
            .filter(call -> nextState(call) != null && call.operation().key().startsWith(prefix))
            .count()
        > 1;
  }

  /** The state to which a call has moved its item; null if the client does not know of a move. */
  private static @Nullable Value nextState(Call call) {
    if (call.operation() instanceof Operation.Write write && call.outcome() instanceof Outcome.Ok) {
      return write.value();
    }
    return call.operation() instanceof Operation.CompareAndSet move
            && call.outcome().equals(new Outcome.Ok(Value.TRUE))
        ? move.update()
        : null;
  }
}
