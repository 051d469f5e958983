package dev.synod.cli.transaction;

import dev.synod.cli.terminal.Json;
import dev.synod.cli.terminal.Terminal;
import dev.synod.patterns.saga.SagaOperator.Case;
import dev.synod.patterns.saga.SagaWait;
import dev.synod.patterns.saga.StrandedSagas;
import dev.synod.report.html.Table;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Prints a list of sagas, as text or as JSON. */
record SagaOutput(Terminal terminal) {

  /**
   * The sagas to print.
   *
   * @param waits what the waiting ones wait for, by key
   */
  record Selection(List<Case> cases, Map<String, SagaWait> waits, List<String> unreadable) {}

  private record Row(String key, String step, String because, List<String> decisions) {}

  void list(Selection sagas, List<StrandedSagas> stranded, boolean json, String ifEmpty) {
    if (json) {
      ObjectNode result = Json.object();
      result.set(
          "sagas",
          Json.array(
              sagas.cases(), (saga, node) -> write(saga, sagas.waits().get(saga.key()), node)));
      result.set("unreadable", Json.of(sagas.unreadable()));
      result.set("stranded", Json.of(stranded));
      terminal.finish(true, () -> result);
      return;
    }
    List<Row> rows = new ArrayList<>();
    for (Case each : sagas.cases()) {
      String failed = (each.compensating() ? "compensating " : "") + each.step();
      rows.add(new Row(each.key(), failed, each.reason(), each.interventions()));
    }
    for (String key : sagas.unreadable()) {
      rows.add(new Row(key, "", "unreadable, or written by a newer version", List.of()));
    }
    if (rows.isEmpty() && stranded.isEmpty()) {
      terminal.line(ifEmpty);
    }
    terminal.table(
        "",
        Table.onlyPrinted(rows)
            .words("Saga", Row::key)
            .words("Step", Row::step)
            .words("Reason", Row::because)
            .words("Earlier actions", row -> String.join("; ", row.decisions)));
    stranded.forEach(group -> terminal.line("An instance reports that " + group.describe()));
  }

  static Map<String, Integer> countByName(List<Case> sagas) {
    Map<String, Integer> counts = new TreeMap<>();
    sagas.forEach(saga -> counts.merge(saga.key().split("/", 3)[1], 1, Integer::sum));
    return counts;
  }

  static String describeCounts(List<Case> sagas) {
    return countByName(sagas).entrySet().stream()
        .map(count -> "%s (%d)".formatted(count.getKey(), count.getValue()))
        .collect(Collectors.joining(", "));
  }

  void counts(List<Case> sagas) {
    terminal.table(
        "",
        Table.onlyPrinted(List.copyOf(countByName(sagas).entrySet()))
            .words("Name", Map.Entry::getKey)
            .words("Selected sagas", count -> count.getValue().toString()));
  }

  static void write(Case saga, @Nullable SagaWait wait, ObjectNode node) {
    node.put("key", saga.key())
        .put("step", saga.step())
        .put("isCompensating", saga.compensating())
        .put("reason", saga.reason())
        .set("decisions", Json.of(saga.interventions()));
    if (wait != null) {
      node.putObject("wait")
          .put("signal", wait.signal().orElse(null))
          .put("deadline", wait.deadline().map(Instant::toString).orElse(null))
          .set("fields", Json.of(wait.fields()));
    }
  }
}
