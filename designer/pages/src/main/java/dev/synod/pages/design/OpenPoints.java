package dev.synod.pages.design;

import dev.synod.design.architecture.Design.Assumption;
import dev.synod.design.architecture.Design.Handoff;
import dev.synod.design.architecture.Design.Undecided;
import dev.synod.design.architecture.Quantity;
import dev.synod.report.html.Element;
import dev.synod.report.html.Html;
import dev.synod.report.html.Markup;
import dev.synod.report.html.Page;
import dev.synod.report.html.Table;
import dev.synod.report.html.Table.Column;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The open points of a design: undecided classes, assumptions and requirements on other teams. */
final class OpenPoints {

  private OpenPoints() {}

  static Page.Section undecided(List<Undecided> undecided) {
    Table table =
        Table.stacking(
            "Open points of this design",
            Column.words("Name"),
            Column.words("Kind"),
            Column.words("Reason"));
    for (Undecided each : undecided) {
      table.row(each.id(), QuantityWords.of(each.subject()), each.reason());
    }
    return new Page.Section("undecided", "Not decided", List.of(table.drawn()));
  }

  /** Assumptions that would change the decision come first, then those with a value. */
  static Page.Section assumptions(List<Assumption> assumptions) {
    Table table =
        Table.stacking(
            "Assumed values that the requirements do not specify",
            Column.words("Assumption"),
            Column.phrases("Value"),
            Column.words("Decision"),
            Column.words("Why"));
    Map<List<Object>, List<Assumption>> alike = new LinkedHashMap<>();
    assumptions.stream()
        .sorted(Comparator.comparingInt(OpenPoints::rank))
        .forEach(each ->
            alike
                .computeIfAbsent(
                    Arrays.asList(each.statement(), each.value(), each.flipsAt(), each.source()),
                    key -> new ArrayList<>())
                .add(each));
    alike
        .values()
        .forEach(some -> {
          Assumption first = some.getFirst();
          table.row(
              Html.noted(
                  QuantityWords.capital(first.statement()),
                  String.join(", ", some.stream().map(Assumption::id).toList())),
              value(first),
              String.join("; ", some.stream().map(OpenPoints::decision).distinct().toList()),
              first.source());
        });
    return new Page.Section("assumptions", "Assumptions", List.of(table.drawn()));
  }

  private static String decision(Assumption assumption) {
    String changes = assumption.changes();
    return changes == null ? assumption.affects() : changes;
  }

  private static int rank(Assumption assumption) {
    return assumption.flipsAt() != null ? 0 : assumption.value() != null ? 1 : 2;
  }

  private static Markup value(Assumption assumption) {
    Quantity flips = assumption.flipsAt();
    return flips == null
        ? figure(assumption.value())
        : Markup.all(
            figure(assumption.value()),
            Element.of("br"),
            Element.of("strong", "another design at " + QuantityWords.spoken(flips)));
  }

  private static Markup figure(@Nullable Quantity figure) {
    return figure == null
        ? Element.of("span", "–").as("quiet")
        : Markup.text(QuantityWords.spoken(figure));
  }

  /** Requirements on other teams, each with an acceptance test. */
  static Page.Section handoffs(List<Handoff> handoffs) {
    List<Markup> folds = new ArrayList<>();
    for (Handoff handoff : handoffs) {
      folds.add(
          Html.fold(
              QuantityWords.capital(handoff.to()) + ": " + handoff.kind(),
              part("Requires", handoff.requires()),
              part("Forbids", handoff.forbids()),
              part("Accepted when", handoff.acceptance())));
    }
    return new Page.Section("handoffs", "Requirements on other teams", List.of(Html.folds(folds)));
  }

  private static Markup part(String name, List<String> lines) {
    return lines.isEmpty()
        ? Markup.none()
        : Markup.all(Element.of("h4", name), Html.bullets(lines));
  }
}
