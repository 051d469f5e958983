package dev.synod.pages.design;

import dev.synod.core.topology.Delay;
import dev.synod.design.architecture.Design;
import dev.synod.design.architecture.Environment;
import dev.synod.report.html.Element;
import dev.synod.report.html.FactList;
import dev.synod.report.html.Html;
import dev.synod.report.html.Markup;
import dev.synod.report.html.Numbers;
import dev.synod.report.html.Table;
import dev.synod.report.html.Table.Column;
import java.util.ArrayList;
import java.util.List;

/**
 * Folded details about the environment of predictions and simulations, the input files and
 * versions.
 */
final class EnvironmentDetails {

  private EnvironmentDetails() {}

  static List<Markup> of(Design design) {
    Environment environment = design.environment();
    FactList facts = new FactList();
    facts.add("Disk sync, p50 to p99", spread(environment.fsync(), 1));
    facts.add("Round trip between zones", spread(environment.betweenZones(), 2));
    facts.add("Round trip within a zone", spread(environment.withinZone(), 2));
    Double drift = environment.clockDriftPpm();
    facts.add(
        "Clock drift",
        drift == null ? "unknown" : QuantityWords.number(drift, "ppm") + "\u00a0ppm");
    facts.add("Connections per zone", Integer.toString(environment.connectionsPerZone()));
    facts.add("Basis", QuantityWords.of(environment.basis()));
    FactList versions =
        new FactList()
            .add("Synod", design.design().toolVersion())
            .add("Seed", Long.toString(design.design().seed()));
    return List.of(
        Html.fold("Round trips, disks and clocks", facts.drawn(), roundTrips(environment)),
        Html.fold("Files and versions", versions.drawn(), inputs(design.inputs())));
  }

  /** Doubling the delay of one way gives the mean of a round trip, but not its percentiles. */
  private static String spread(Delay delay, int ways) {
    if (ways == 2) {
      return "mean " + QuantityWords.value(2 * delay.meanNanos() / 1e6, "ms");
    }
    return Numbers.millis(delay.quantile(0.5) / 1e6)
        + " to "
        + QuantityWords.value(delay.quantile(0.99) / 1e6, "ms");
  }

  private static Element roundTrips(Environment environment) {
    List<String> regions = environment.topology().regions();
    ClientRoutes routes = new ClientRoutes(environment);
    List<Column> columns = new ArrayList<>();
    columns.add(Column.words("From"));
    regions.forEach(region -> columns.add(Column.numbers(region)));
    Table table = Table.broad("Mean round trips, in milliseconds", columns.toArray(new Column[0]));
    for (String from : regions) {
      List<Markup> cells = new ArrayList<>();
      cells.add(Markup.text(from));
      for (String to : regions) {
        cells.add(
            Markup.text(from.equals(to) ? "–" : Numbers.millis(routes.roundTripMillis(from, to))));
      }
      table.row(cells.toArray());
    }
    return table.drawn();
  }

  private static Element inputs(List<Design.Input> inputs) {
    Table table =
        Table.stacking("Computed from these files", Column.words("File"), Column.words("SHA-256"));
    for (Design.Input input : inputs) {
      table.row(input.file(), Element.of("code", input.sha256()));
    }
    return table.drawn();
  }
}
