package dev.synod.pages.design;

import dev.synod.design.architecture.Deployment;
import dev.synod.design.architecture.Deployment.Promise;
import dev.synod.design.architecture.Deployment.RunnerUp;
import dev.synod.report.html.Element;
import dev.synod.report.html.Html;
import dev.synod.report.html.Markup;
import dev.synod.report.html.Table;
import dev.synod.report.html.Table.Column;

/** Folded details about engines: their guarantees, their gaps and the alternatives. */
final class EngineDetails {

  private EngineDetails() {}

  static Markup of(Deployment deployment) {
    return Html.fold(
        "%s: guarantees and alternatives".formatted(deployment.id()),
        Element.of(
            "p",
            "%s %s: %s. %s"
                .formatted(
                    deployment.engine(),
                    deployment.version(),
                    deployment.configuration(),
                    deployment.files() == null
                        ? ""
                        : deployment.files().sentence(deployment.engine()))
                .strip()),
        statements(deployment),
        runnersUp(deployment));
  }

  private static Markup statements(Deployment deployment) {
    if (deployment.promises().isEmpty() && deployment.gaps().isEmpty()) {
      return Markup.none();
    }
    Table table =
        Table.stacking(
            "What " + deployment.id() + " guarantees in this configuration, and its gaps",
            Column.phrases("Statement"),
            Column.words("Kind"),
            Column.names("Version"),
            Column.words("Source"));
    deployment.promises().forEach(each -> table.row(cells(each, "promise")));
    deployment.gaps().forEach(each -> table.row(cells(each, "gap")));
    return table.drawn();
  }

  private static Object[] cells(Promise promise, String kind) {
    return new Object[] {
      promise.statement(), kind, promise.version(), Element.link(promise.source())
    };
  }

  private static Markup runnersUp(Deployment deployment) {
    if (deployment.runnersUp().isEmpty()) {
      return Markup.none();
    }
    Table table =
        Table.stacking(
            "Engines that were considered for " + deployment.id(),
            Column.phrases("Engine"),
            Column.phrases("Configuration"),
            Column.phrases("Why not"));
    for (RunnerUp each : deployment.runnersUp()) {
      table.row(each.engine(), each.configuration(), each.lacks());
    }
    return table.drawn();
  }
}
