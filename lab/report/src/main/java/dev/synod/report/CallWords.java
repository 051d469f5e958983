package dev.synod.report;

import dev.synod.core.history.Call;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Outcome;
import dev.synod.core.history.Value;
import java.util.List;
import java.util.StringJoiner;

/** Calls of a witness in words, as explanations name them. */
public final class CallWords {

  private CallWords() {}

  /** The name of a transaction in an explanation, by its place from 0; empty for other calls. */
  public static String name(List<Call> witness, int place) {
    return witness.size() > 1 && witness.get(place).operation() instanceof Operation.Transaction
        ? "T" + (place + 1)
        : "";
  }

  /** The call; a transaction has its results beside its operations. */
  public static String of(Call call) {
    if (call.operation() instanceof Operation.Transaction(List<Operation> operations)
        && call.outcome() instanceof Outcome.Ok(Value.Sequence(List<Value> results))
        && operations.size() == results.size()) {
      StringJoiner words = new StringJoiner("; ", "process " + call.process() + " {", "}");
      for (int i = 0; i < operations.size(); i++) {
        boolean plain = results.get(i).equals(Value.TRUE);
        words.add(operations.get(i) + (plain ? "" : " → " + results.get(i)));
      }
      return words.toString();
    }
    return call.toString();
  }
}
