package dev.synod.bench.checker;

import dev.synod.checker.isolation.TransactionHistory;
import dev.synod.core.history.Call;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Outcome;
import dev.synod.core.history.Value;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/** Writes transactions to temporary files, in the formats of other checkers. */
final class TransactionFile {

  private TransactionFile() {}

  /** Jepsen's EDN, which Elle reads: a line for each event, in the order of time. */
  static Path edn(TransactionHistory history) throws IOException {
    long[] events = new long[2 * history.size()];
    for (int i = 0; i < history.size(); i++) {
      Call call = history.call(i);
      events[2 * i] = (2 * call.invoked()) << Integer.SIZE | i;
      events[2 * i + 1] = (2 * call.completed() + 1) << Integer.SIZE | i;
    }
    Arrays.sort(events);
    Path file = Files.createTempFile("synod-bench", ".edn");
    try (Writer writer = Files.newBufferedWriter(file)) {
      for (long event : events) {
        boolean completion = (event >> Integer.SIZE & 1) == 1;
        writer.write(edn(history.call((int) event), completion));
      }
    }
    return file;
  }

  private static String edn(Call call, boolean completion) {
    List<Operation> operations = operations(call);
    List<Value> results = completion ? results(call) : List.of();
    String type = !completion ? "invoke" : results.isEmpty() ? "fail" : "ok";
    StringBuilder line = new StringBuilder("{:process ").append(call.process());
    line.append(", :type :").append(type).append(", :f :txn, :value [");
    for (int i = 0; i < operations.size(); i++) {
      if (operations.get(i) instanceof Operation.Append(String key, Value value)) {
        line.append("[:append ").append(key).append(' ').append(value).append(']');
      } else {
        line.append("[:r ").append(operations.get(i).key()).append(' ');
        line.append(results.isEmpty() ? Value.NIL : results.get(i)).append(']');
      }
    }
    return line.append("]}\n").toString();
  }

  /** PolySI's text: a line for each read and write of the transactions that committed. */
  static Path text(TransactionHistory history) throws IOException {
    Path file = Files.createTempFile("synod-bench", ".txt");
    try (Writer writer = Files.newBufferedWriter(file)) {
      for (int transaction = 0; transaction < history.size(); transaction++) {
        Call call = history.call(transaction);
        List<Value> results = results(call);
        for (int i = 0; i < results.size(); i++) {
          writer.write(text(operations(call).get(i), results.get(i), call.process(), transaction));
        }
      }
    }
    return file;
  }

  private static String text(Operation operation, Value result, int session, int transaction) {
    Value value = operation instanceof Operation.Write write ? write.value() : result;
    return "%s(%s,%s,%d,%d)\n"
        .formatted(
            operation instanceof Operation.Write ? "w" : "r",
            operation.key(),
            value.equals(Value.NIL) ? "0" : value,
            session,
            transaction);
  }

  private static List<Operation> operations(Call call) {
    return ((Operation.Transaction) call.operation()).operations();
  }

  /** One for each operation; none if the transaction aborted. */
  private static List<Value> results(Call call) {
    return call.outcome() instanceof Outcome.Ok(Value.Sequence(List<Value> results))
        ? results
        : List.of();
  }
}
