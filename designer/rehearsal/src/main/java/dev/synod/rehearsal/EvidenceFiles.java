package dev.synod.rehearsal;

import dev.synod.core.history.Call;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Outcome;
import dev.synod.core.history.Value;
import dev.synod.rehearsal.machine.Machine;
import dev.synod.rehearsal.workload.DataSet;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Files with which people find the cause of a violation. */
public record EvidenceFiles(Path folder) {

  private static final Duration LIMIT = Duration.ofMinutes(1);

  private record Event(long time, String line) {}

  /**
   * Writes what clients called on a class of data, as {@code synod check} reads it: rows are
   * registers that hold the text which no two writes share.
   */
  void history(String name, DataSet data, List<Call> calls) {
    List<Event> events = new ArrayList<>();
    for (Call each : calls) {
      data.registerOrDeletion(each).ifPresent(call -> add(call, events));
    }
    events.sort(Comparator.comparingLong(Event::time));
    write(name, events.stream().map(Event::line).toList());
  }

  private static void add(Call call, List<Event> events) {
    boolean reads = call.operation() instanceof Operation.Read;
    String about =
        "\"process\":%d,\"f\":\"%s\",\"key\":\"%s\""
            .formatted(call.process(), reads ? "read" : "write", call.operation().key());
    String written =
        call.operation() instanceof Operation.Write(String key, Value value)
            ? ",\"value\":" + json(value)
            : "";
    events.add(
        new Event(
            call.invoked(),
            "{%s,\"type\":\"invoke\"%s,\"time\":%d}".formatted(about, written, call.invoked())));
    String end =
        switch (call.outcome()) {
          case Outcome.Ok(Value value) ->
              "\"type\":\"ok\",\"value\":%s,\"time\":%d"
                  .formatted(reads ? json(value) : "true", call.completed());
          case Outcome.Failed failed -> "\"type\":\"fail\",\"time\":%d".formatted(call.completed());
          case Outcome.Unknown unknown -> "\"type\":\"info\"";
        };
    events.add(new Event(call.completed(), "{%s,%s}".formatted(about, end)));
  }

  /** Clients write letters, digits and hyphens only. */
  private static String json(Value value) {
    return value.equals(Value.NIL) ? "null" : value.toString();
  }

  /** Copies what the services of a machine have said since it was new. */
  public void journal(Machine machine) {
    if (machine.isRunning()) {
      write(
          machine.name() + ".log",
          machine
              .type("journalctl --no-pager --output=short-precise", LIMIT)
              .output()
              .lines()
              .toList());
    }
  }

  private void write(String name, List<String> lines) {
    try {
      Files.createDirectories(folder);
      Files.write(folder.resolve(name), lines);
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }
}
