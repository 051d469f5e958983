package dev.synod.pages.design;

import dev.synod.design.architecture.ClassDesign;
import dev.synod.design.architecture.ClassDesign.Confluence;
import dev.synod.design.architecture.ClassDesign.Invariant;
import dev.synod.design.architecture.ClassDesign.Pacelc;
import dev.synod.design.architecture.Quantity;
import dev.synod.report.html.Html;
import dev.synod.report.html.Markup;
import dev.synod.report.html.Table;
import dev.synod.report.html.Table.Column;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The reasons for a design: invariants, a counterexample for weaker consistency, and PACELC. */
final class Reasons {

  private Reasons() {}

  static Markup of(ClassDesign dataClass) {
    List<Markup> content = new ArrayList<>();
    content.add(invariants(dataClass));
    List<String> lines = new ArrayList<>();
    String witness = dataClass.consistency().witness();
    if (witness != null) {
      lines.add("Example: " + witness);
    }
    Pacelc pacelc = dataClass.pacelc();
    lines.add("PACELC: " + pacelc.classification());
    lines.addAll(pacelc.reasons());
    addCost(lines, "read", pacelc.elseReadMs());
    addCost(lines, "write", pacelc.elseWriteMs());
    lines.add("Basis of the model: " + QuantityWords.of(dataClass.consistency().basis()));
    lines.add("Basis of the placement: " + QuantityWords.of(dataClass.replication().basis()));
    content.add(Html.bullets(lines));
    return Markup.all(content);
  }

  private static void addCost(List<String> lines, String what, @Nullable Quantity longer) {
    if (longer != null) {
      lines.add(
          "Compared with the nearest copy alone, consistency adds %2$s to a %1$s"
              .formatted(what, DesignWords.cost(longer)));
    }
  }

  /** The invariants and whether they need coordination; nothing if there are none. */
  private static Markup invariants(ClassDesign dataClass) {
    if (dataClass.invariants().isEmpty()) {
      return Markup.none();
    }
    Table table =
        Table.broad(
            "Invariants of " + dataClass.id() + ", and whether they need coordination",
            Column.phrases("Invariant"),
            Column.words("I\u2011confluent?"),
            Column.words("Finding"));
    for (Invariant invariant : dataClass.invariants()) {
      table.row(
          Html.noted(invariant.expr(), invariant.id()),
          confluent(invariant.confluence()),
          invariant.finding());
    }
    return table.drawn();
  }

  private static String confluent(Confluence confluence) {
    return switch (confluence) {
      case CONFLUENT -> "yes";
      case NOT_CONFLUENT -> "no";
      case UNDECIDED -> "not decided";
    };
  }
}
