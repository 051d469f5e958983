package dev.synod.cli.compare;

import dev.synod.cli.terminal.Json;
import dev.synod.cli.terminal.Terminal;
import dev.synod.cli.terminal.TextTable;
import dev.synod.core.evidence.Comparison;
import dev.synod.core.evidence.Comparison.Conditions;
import dev.synod.core.evidence.Comparison.Profile;
import dev.synod.core.evidence.Comparison.Site;
import dev.synod.core.evidence.Comparison.Step;
import dev.synod.core.evidence.Evidence.Latency;
import dev.synod.core.guarantee.Guarantee;
import dev.synod.pages.ComparisonWords;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** A comparison as text and as JSON. */
record CompareText(Comparison comparison) {

  void print(Terminal terminal) {
    Conditions conditions = comparison.conditions();
    terminal.paragraph(
        "",
        "%s; %d %% of operations read; seeds %d to %d"
            .formatted(
                ComparisonWords.nodes(conditions),
                conditions.readPercent(),
                conditions.firstSeed(),
                conditions.firstSeed() + conditions.seeds() - 1));
    terminal.line("");
    TextTable promises =
        new TextTable("protocol", "promises clients", "survives the loss of", " ops/s at most");
    TextTable crashes = new TextTable("after a crash", " no writes for", " at worst");
    TextTable costs =
        new TextTable("in total", " messages a write", " messages a read", " disk syncs a write");
    for (Profile profile : comparison.profiles()) {
      promises.row(
          profile.protocol(),
          ComparisonWords.promise(profile),
          ComparisonWords.survives(profile, conditions),
          ComparisonWords.rate(profile.capacity().perSecond()));
      crashes.row(
          profile.protocol(),
          ComparisonWords.seconds(profile.outage().medianMillis()),
          ComparisonWords.seconds(profile.outage().worstMillis()));
      costs.row(
          profile.protocol(),
          ComparisonWords.count(profile.write().messages()),
          ComparisonWords.count(profile.read().messages()),
          ComparisonWords.count(profile.write().syncs()));
    }
    promises.print(terminal, "");
    comparison.profiles().stream()
        .map(ComparisonWords::limit)
        .filter(words -> !words.isEmpty())
        .forEach(terminal::entry);
    terminal.line("");
    latencies(terminal, "write");
    latencies(terminal, "read");
    crashes.print(terminal, "");
    terminal.line("");
    costs.print(terminal, "");
  }

  private void latencies(Terminal terminal, String operation) {
    List<String> heads = new ArrayList<>(List.of(operation + "s, p50 / p99 ms"));
    comparison.conditions().regions().forEach(site -> heads.add(" " + site.region()));
    TextTable table = new TextTable(heads.toArray(new String[0]));
    boolean some = false;
    for (Profile profile : comparison.profiles()) {
      List<Object> cells = new ArrayList<>(List.of(profile.protocol()));
      for (Site site : comparison.conditions().regions()) {
        String cell = "–";
        for (Latency latency : profile.latencies()) {
          if (latency.region().equals(site.region()) && latency.operation().equals(operation)) {
            cell = ComparisonWords.percentiles(latency.simulated());
            some = true;
          }
        }
        cells.add(cell);
      }
      table.row(cells.toArray());
    }
    if (some) {
      table.print(terminal, "");
      terminal.line("");
    }
  }

  ObjectNode json() {
    ObjectNode node = Json.object();
    node.set("conditions", Json.of(comparison.conditions()));
    ArrayNode protocols = node.putArray("protocols");
    comparison.profiles().forEach(profile -> protocols.add(json(profile)));
    return node;
  }

  private static ObjectNode json(Profile profile) {
    ObjectNode node = Json.object();
    node.put("protocol", profile.protocol());
    ArrayNode guarantees = node.putArray("guarantees");
    profile.guarantees().stream().map(Guarantee::id).forEach(guarantees::add);
    node.put("nodesThatMayBeLost", profile.expendable());
    ArrayNode latencies = node.putArray("latencies");
    for (Latency latency : profile.latencies()) {
      latencies
          .addObject()
          .put("region", latency.region())
          .put("operation", latency.operation())
          .put("p50Millis", latency.simulated().p50Millis())
          .put("p99Millis", latency.simulated().p99Millis())
          .put("samples", latency.samples());
    }
    node.set("read", Json.of(profile.read()));
    node.set("write", Json.of(profile.write()));
    ObjectNode outage = node.putObject("noWritesAfterACrash");
    finite(outage, "medianMillis", profile.outage().medianMillis());
    finite(outage, "worstMillis", profile.outage().worstMillis());
    node.put("perSecondAtMost", profile.capacity().perSecond());
    ArrayNode steps = node.putArray("underLoad");
    for (Step step : profile.capacity().steps()) {
      ObjectNode each = steps.addObject();
      each.put("perSecond", step.perSecond()).put("busiestNode", step.busy());
      finite(each, "p50Millis", step.latency().p50Millis());
      finite(each, "p99Millis", step.latency().p99Millis());
    }
    return node;
  }

  /** Writes null for a duration that did not end within the run. */
  private static void finite(ObjectNode node, String key, double value) {
    if (Double.isFinite(value)) {
      node.put(key, value);
    } else {
      node.putNull(key);
    }
  }
}
