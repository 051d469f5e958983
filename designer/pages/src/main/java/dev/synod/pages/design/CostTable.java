package dev.synod.pages.design;

import dev.synod.design.architecture.Design;
import dev.synod.design.architecture.Quantity;
import dev.synod.design.architecture.Totals;
import dev.synod.report.html.Element;
import dev.synod.report.html.Html;
import dev.synod.report.html.Markup;
import dev.synod.report.html.Table;
import dev.synod.report.html.Table.Column;
import org.jspecify.annotations.Nullable;

/** The folded tables of what the system costs, and of the machines and traffic of each region. */
final class CostTable {

  private static final String UNKNOWN = "–";

  private CostTable() {}

  static Markup of(Design design, Totals totals) {
    return Html.fold(
        "What it costs, and the machines and traffic of each region",
        totals.costs().isEmpty() ? Markup.none() : parts(totals),
        totals.growth().isEmpty() ? Markup.none() : growth(design, totals),
        regions(totals));
  }

  private static Element parts(Totals totals) {
    Table table =
        Table.narrow("By kind", Column.names("For"), Column.numbers("US dollars a month"));
    for (Totals.Cost part : totals.costs()) {
      table.row(QuantityWords.of(part.item()), number(part.dollars()));
    }
    for (Totals.Commitment committed : totals.committed()) {
      table.row(
          "all, with machines rented for " + DesignWords.count(committed.years(), "year"),
          number(committed.dollars()));
    }
    return table.drawn();
  }

  private static Element growth(Design design, Totals totals) {
    Table table =
        Table.narrow(
            "When the load grows",
            Column.numbers("In months"),
            Column.numbers("Times today's load"),
            Column.names("Step"));
    for (Totals.Growth step : totals.growth()) {
      table.row(
          Integer.toString(step.months()),
          number(step.times()),
          step.step() + " for " + NextSteps.classes(design, step));
    }
    return table.drawn();
  }

  private static Markup number(double amount) {
    return Markup.text(DesignWords.number(amount));
  }

  private static Element regions(Totals totals) {
    Table table =
        Table.narrow(
            "By region",
            Column.names("Region"),
            Column.numbers("Machines"),
            Column.numbers("US dollars a month"),
            Column.numbers("GB a month between zones"));
    for (Totals.Region each : totals.regions()) {
      table.row(
          each.region(),
          Integer.toString(each.machines()),
          number(each.costPerMonth()),
          number(each.trafficGbMonth()));
    }
    return table.drawn();
  }

  private static Markup number(@Nullable Quantity figure) {
    return Markup.text(figure == null ? UNKNOWN : DesignWords.number(figure.value()));
  }
}
