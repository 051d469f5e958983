package dev.synod.bench.checker;

import dev.synod.core.history.Call;
import dev.synod.core.history.History;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Outcome;
import dev.synod.core.history.Value;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A program that checks histories with Porcupine, which is written in Go. The system property
 * {@code synod.bench.porcupine} names it. It is called with a model ({@code etcd-cas-register},
 * {@code kv-partitioned} or {@code kv-nopartition}) and a file, and prints, in its last line, the
 * milliseconds of processor time that the check takes, without reading the file.
 *
 * <p>Each line of the file is an event in the order of time, with tabs between the client, {@code
 * call} or {@code return}, the function, the key, and up to two values: the arguments of a call, or
 * the result of one that returned.
 */
record PorcupineProgram(Path path) {

  static Optional<PorcupineProgram> given() {
    return Optional.ofNullable(System.getProperty("synod.bench.porcupine"))
        .map(path -> new PorcupineProgram(Path.of(path)));
  }

  /** How long it takes to check a history. */
  double millis(String model, History history) {
    try {
      Path file = Files.createTempFile("synod-bench", ".tsv");
      Files.write(file, lines(history));
      ProgramRun run = ProgramRun.of(List.of(path.toString(), model, file.toString()));
      Files.delete(file);
      return Double.parseDouble(run.printed().lines().toList().getLast());
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private record Event(long instant, String line) {}

  private static List<String> lines(History history) {
    List<Event> events = new ArrayList<>();
    for (Call call : history.calls()) {
      events.add(new Event(call.invoked(), line(call, "call", arguments(call.operation()))));
      if (call.outcome() instanceof Outcome.Ok(Value result)) {
        events.add(new Event(call.completed(), line(call, "return", result.toString())));
      }
    }
    events.sort(Comparator.comparingLong(Event::instant));
    return events.stream().map(Event::line).toList();
  }

  private static String line(Call call, String kind, String values) {
    Operation operation = call.operation();
    return String.join(
        "\t",
        Integer.toString(call.process()),
        kind,
        operation.getClass().getSimpleName(),
        operation.key(),
        values);
  }

  private static String arguments(Operation operation) {
    return switch (operation) {
      case Operation.Write(String key, Value value) -> value.toString();
      case Operation.Append(String key, Value value) -> value.toString();
      case Operation.CompareAndSet(String key, Value expected, Value update) ->
          expected + "\t" + update;
      default -> "";
    };
  }
}
