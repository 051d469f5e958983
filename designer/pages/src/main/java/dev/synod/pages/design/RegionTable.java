package dev.synod.pages.design;

import dev.synod.core.evidence.Evidence;
import dev.synod.design.architecture.ClassDesign;
import dev.synod.design.architecture.ClassDesign.Access;
import dev.synod.design.architecture.Objectives;
import dev.synod.design.architecture.Predicted.Availability;
import dev.synod.design.architecture.Predicted.Latency;
import dev.synod.design.architecture.Predicted.Loss;
import dev.synod.report.html.Element;
import dev.synod.report.html.Markup;
import dev.synod.report.html.Numbers;
import dev.synod.report.html.Table;
import dev.synod.report.html.Table.Column;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * What clients see in each region: predicted and simulated latencies, stale reads and availability,
 * with the requirements. Equal regions share a row.
 */
final class RegionTable {

  private static final String NOTHING = "–";
  private static final double SECONDS_A_YEAR = 365.25 * 86_400;

  private final ClassDesign dataClass;
  private final Optional<Evidence> evidence;
  private final List<Column> columns = new ArrayList<>();
  private final List<String> asked = new ArrayList<>();
  private final List<Function<String, String>> cells = new ArrayList<>();

  private RegionTable(ClassDesign dataClass, Optional<Evidence> evidence) {
    this.dataClass = dataClass;
    this.evidence = evidence;
  }

  /** The table; nothing without predictions. */
  static Markup of(ClassDesign dataClass, Optional<Evidence> evidence) {
    return dataClass.predicted().latency().isEmpty()
        ? Markup.none()
        : new RegionTable(dataClass, evidence).drawn();
  }

  private Element drawn() {
    columns.add(Column.names("Clients in"));
    latencies();
    staleness();
    losses();
    availability();
    Table table =
        Table.narrow("What clients see: p50 / p99 in milliseconds", columns.toArray(new Column[0]));
    if (asked.stream().anyMatch(each -> !each.isEmpty())) {
      row(table, "asked", asked);
    }
    Map<List<String>, List<String>> rows = new LinkedHashMap<>();
    Set<String> regions = new LinkedHashSet<>();
    dataClass.predicted().latency().forEach(latency -> regions.add(latency.region()));
    for (String region : regions) {
      rows.computeIfAbsent(
              cells.stream().map(cell -> cell.apply(region)).toList(), row -> new ArrayList<>())
          .add(region);
    }
    rows.forEach((row, some) ->
        row(
            table,
            some.size() == regions.size() && some.size() > 1
                ? "any region"
                : String.join(", ", some),
            row));
    return table.drawn();
  }

  private static void row(Table table, String name, List<String> cells) {
    List<Markup> row = new ArrayList<>();
    row.add(Markup.text(name));
    cells.forEach(cell -> row.add(Markup.text(cell)));
    table.row(row.toArray());
  }

  private void column(String name, String bound, Function<String, String> cell) {
    columns.add(Column.numbers(name));
    asked.add(bound);
    cells.add(cell);
  }

  /** An operation with a latency of its own has a column of its own. */
  private void latencies() {
    Objectives objectives = dataClass.objectives();
    Map<String, Access> kinds = new LinkedHashMap<>();
    dataClass.predicted().latency().stream()
        .sorted(Comparator.comparing(Latency::access))
        .forEach(latency -> kinds.putIfAbsent(kind(latency), latency.access()));
    kinds.forEach((kind, access) -> {
      Double bound =
          objectives == null
              ? null
              : access == Access.READ ? objectives.readP99Ms() : objectives.writeP99Ms();
      String name = kind.equals("read") ? "Reads" : kind.equals("write") ? "Writes" : kind;
      column(
          name,
          bound == null ? "" : "p99 " + QuantityWords.number(bound, "ms"),
          region -> predicted(kind, region));
      if (evidence.isPresent()) {
        column("simulated", "", region -> simulated(kind, region));
      }
    });
  }

  private static String kind(Latency latency) {
    String operation = latency.operation();
    return operation == null ? QuantityWords.of(latency.access()) : operation;
  }

  private String predicted(String kind, String region) {
    return dataClass.predicted().latency().stream()
        .filter(latency -> latency.region().equals(region) && kind(latency).equals(kind))
        .findFirst()
        .map(latency -> both(latency.p50Ms(), latency.p99Ms()))
        .orElse(NOTHING);
  }

  private String simulated(String kind, String region) {
    return evidence.stream()
        .flatMap(found -> found.latencies().stream())
        .filter(latency -> latency.region().equals(region) && latency.operation().equals(kind))
        .findFirst()
        .map(latency -> both(latency.simulated().p50Millis(), latency.simulated().p99Millis()))
        .orElse(NOTHING);
  }

  private static String both(double median, double tail) {
    return Numbers.millis(median) + " / " + Numbers.millis(tail);
  }

  private void staleness() {
    if (dataClass.predicted().staleness().isEmpty()) {
      return;
    }
    Objectives objectives = dataClass.objectives();
    Double bound = objectives == null ? null : objectives.stalenessMs();
    column(
        "Stale reads until",
        bound == null ? "" : FailureWords.time(bound),
        region ->
            dataClass.predicted().staleness().stream()
                .filter(each -> each.region().equals(region))
                .findFirst()
                .map(each -> FailureWords.time(each.p999Ms()))
                .orElse(NOTHING));
    if (evidence.stream().anyMatch(found -> !found.staleness().isEmpty())) {
      column("99 % see writes after, predicted / simulated", "", this::seen);
    }
  }

  private String seen(String region) {
    return evidence.stream()
        .flatMap(found -> found.staleness().stream())
        .filter(each -> each.region().equals(region))
        .findFirst()
        .map(each -> both(each.predicted().p99Millis(), each.simulated().p99Millis()))
        .orElse(NOTHING);
  }

  /** The writes that are lost with a region or with one of its zones, whichever are more. */
  private void losses() {
    if (dataClass.predicted().losses().isEmpty()) {
      return;
    }
    if (evidence.isPresent()) {
      column("Writes lost with it, predicted / simulated", "", this::lost);
    } else {
      column(
          "Writes lost with it",
          "",
          region ->
              dataClass.predicted().losses().stream()
                  .filter(each -> isOf(each.place(), region))
                  .max(Comparator.comparingDouble(Loss::writes))
                  .map(each -> DesignWords.number(each.writes()))
                  .orElse(NOTHING));
    }
  }

  private String lost(String region) {
    return evidence.stream()
        .flatMap(found -> found.losses().stream())
        .filter(each -> isOf(each.place(), region))
        .max(Comparator.comparingDouble(each -> each.predicted().writes()))
        .map(each ->
            DesignWords.number(each.predicted().writes())
                + " / "
                + DesignWords.number(each.simulated().writes()))
        .orElse(NOTHING);
  }

  private static boolean isOf(String place, String region) {
    return place.equals(region) || place.startsWith(region + "/");
  }

  private void availability() {
    if (dataClass.predicted().availability().isEmpty()) {
      return;
    }
    Objectives objectives = dataClass.objectives();
    Double bound = objectives == null ? null : objectives.availability();
    column(
        "Unavailable a year",
        bound == null ? "" : QuantityWords.duration((1 - bound) * SECONDS_A_YEAR),
        region ->
            dataClass.predicted().availability().stream()
                .filter(each -> each.region().equals(region))
                .max(Comparator.comparingDouble(Availability::downtimeSecondsPerYear))
                .map(AvailabilityWords::downtime)
                .orElse(NOTHING));
  }
}
