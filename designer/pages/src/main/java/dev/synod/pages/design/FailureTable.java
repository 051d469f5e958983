package dev.synod.pages.design;

import dev.synod.design.architecture.ClassDesign;
import dev.synod.design.architecture.ClassDesign.FailureDomain;
import dev.synod.design.architecture.Design;
import dev.synod.report.html.Element;
import dev.synod.report.html.Markup;
import dev.synod.report.html.Table;
import dev.synod.report.html.Table.Column;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A table with the effects of losing a machine, a zone and a region, and of partitions. */
final class FailureTable {

  private FailureTable() {}

  static Element of(Design design, ClassDesign dataClass) {
    FailureWords words = new FailureWords(dataClass, design.flushSecondsOf(dataClass) != null);
    Table table =
        Table.small(
            "Effects of a failure",
            Column.words("Lost"),
            Column.words("Operations"),
            Column.words("Acknowledged writes"));
    Map<FailureWords.Effect, List<String>> effects = new LinkedHashMap<>();
    for (FailureDomain domain : FailureDomain.values()) {
      effects
          .computeIfAbsent(words.effect(domain), effect -> new ArrayList<>())
          .add("a " + FailureWords.name(domain));
    }
    effects.forEach((effect, domains) ->
        table.row(
            QuantityWords.capital(QuantityWords.list(domains).replace(" and ", " or ")),
            effect.operations(),
            effect.writes()));
    String cutOff = DesignWords.cutOff(dataClass);
    return Element.of(
        "div",
        table.drawn(),
        cutOff.isEmpty()
            ? Markup.none()
            : Element.of("p", QuantityWords.capital(cutOff) + ".").as("small"));
  }
}
