package dev.synod.report.evidence;

import dev.synod.core.evidence.Evidence;
import dev.synod.core.evidence.Evidence.Finding;
import dev.synod.core.guarantee.Guarantee;
import dev.synod.core.guarantee.Verdict;
import dev.synod.report.html.Element;
import dev.synod.report.html.Html;
import dev.synod.report.html.Markup;
import dev.synod.report.html.Numbers;
import dev.synod.report.html.Page;
import dev.synod.report.html.Table;
import dev.synod.report.html.Table.Column;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Guarantees with their verdicts, a column for each subject, and the size of the simulation. */
public final class ClaimsSection {

  private ClaimsSection() {}

  /** The section about these subjects. */
  public static Page.Section of(List<Evidence> evidence) {
    return new Page.Section(
        "claims", "Claims and evidence", List.of(findings(evidence), budget(evidence)));
  }

  private static Element findings(List<Evidence> evidence) {
    Set<Guarantee> guarantees = new LinkedHashSet<>();
    List<Column> columns = new ArrayList<>();
    columns.add(Column.words("Guarantee"));
    for (Evidence one : evidence) {
      columns.add(Column.words(one.subject()));
      one.findings().forEach(finding -> guarantees.add(finding.guarantee()));
    }
    columns.add(Column.words("Statement"));
    Table table = Table.broad("Guarantees and verdicts", columns.toArray(new Column[0]));
    for (Guarantee guarantee : guarantees) {
      List<Markup> cells = new ArrayList<>();
      cells.add(Markup.text(guarantee.id()));
      evidence.forEach(one -> cells.add(found(guarantee, one)));
      cells.add(statement(guarantee));
      table.row(cells.toArray());
    }
    return table.drawn();
  }

  /** The statement of a guarantee with its source. */
  public static Markup statement(Guarantee guarantee) {
    return Html.noted(guarantee.statement(), guarantee.source());
  }

  private static Markup found(Guarantee guarantee, Evidence evidence) {
    return evidence.findings().stream()
        .filter(finding -> finding.guarantee().equals(guarantee))
        .findFirst()
        .map(finding -> verdict(finding, evidence))
        .orElseGet(() -> Element.of("span", "not claimed").as("quiet"));
  }

  private static Markup verdict(Finding finding, Evidence evidence) {
    return Html.noted(Verdicts.mark(finding.verdict()), detail(finding.verdict(), evidence));
  }

  private static String detail(Verdict verdict, Evidence evidence) {
    String seeds = Numbers.count(evidence.seeds(), "seed", "seeds");
    return switch (verdict) {
      case Verdict.Holds holds -> "over\u00a0" + seeds;
      case Verdict.Violated violated ->
          evidence.counterexample() == null
              ? "within\u00a0" + seeds
              : "by\u00a0seed\u00a0" + evidence.counterexample().seed();
      case Verdict.Unknown(String reason, Verdict.Effort effort) -> reason;
    };
  }

  /** The size of the simulation: seeds, events and operations. */
  public static Element budget(List<Evidence> evidence) {
    Table table =
        Table.broad(
            "Size of the simulation",
            Column.words("Subject"),
            Column.numbers("Seeds"),
            Column.numbers("First seed"),
            Column.numbers("Events"),
            Column.numbers("Operations"),
            Column.numbers("Answered in time"),
            Column.words("Scenario"));
    for (Evidence one : evidence) {
      table.row(
          one.subject(),
          Numbers.count(one.seeds()),
          Long.toString(one.firstSeed()),
          Numbers.count(one.events()),
          Numbers.count(one.operations()),
          Numbers.share(one.availability()),
          one.scenario());
    }
    return table.drawn();
  }
}
