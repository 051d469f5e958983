package dev.synod.pages.design;

import dev.synod.core.evidence.Counterexample;
import dev.synod.core.evidence.Evidence;
import dev.synod.core.evidence.Evidence.Finding;
import dev.synod.core.guarantee.Verdict;
import dev.synod.design.architecture.ClassDesign;
import dev.synod.design.architecture.Design;
import dev.synod.design.architecture.Design.Conflict;
import dev.synod.design.architecture.Objectives;
import dev.synod.design.architecture.Predicted.Availability;
import dev.synod.design.architecture.TransactionDesign;
import dev.synod.report.html.Element;
import dev.synod.report.html.Html;
import dev.synod.report.html.Markup;
import dev.synod.report.html.Page;
import dev.synod.report.html.Table;
import dev.synod.report.html.Table.Column;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The first section: violations, conflicts, the system picture, the data classes and next steps.
 */
final class Overview {

  private final Design design;
  private final SimulationResults simulation;
  private final DesignSummary summary;

  private Overview(Design design, SimulationResults simulation) {
    this.design = design;
    this.simulation = simulation;
    this.summary = DesignSummary.of(design);
  }

  static Page.Section of(Design design, SimulationResults simulation) {
    return new Overview(design, simulation).section();
  }

  private Page.Section section() {
    List<Markup> content = new ArrayList<>();
    for (int i = 0; i < simulation.evidence().size(); i++) {
      content.addAll(violations(simulation.evidence().get(i), "violation-" + i));
    }
    if (!design.conflicts().isEmpty()) {
      content.add(conflicts());
    }
    content.add(SystemPicture.of(design));
    if (!summary.classes().isEmpty()) {
      content.add(classes());
    }
    content.add(
        Element.of(
                "div",
                part("Next steps", Element.of("ol", items(summary.nextSteps())).as("plain")),
                design.transactions().isEmpty()
                    ? Markup.none()
                    : part("Transactions over several classes", transactions()))
            .as("pair"));
    return new Page.Section(
        "overview", "Overview", List.of(Element.of("h2", "Overview").as("unseen")), content);
  }

  private static Element part(String heading, Element content) {
    return Element.of("div", Element.of("h3", heading), content);
  }

  private static List<Element> items(List<String> lines) {
    return lines.stream().map(line -> Element.of("li", line)).toList();
  }

  /** The violations, which are never folded. */
  private static List<Element> violations(Evidence evidence, String section) {
    List<Element> callouts = new ArrayList<>();
    Counterexample counterexample = evidence.counterexample();
    for (Finding finding : evidence.findings()) {
      if (finding.verdict() instanceof Verdict.Violated violated) {
        String promise = finding.guarantee().id();
        Element callout =
            Element.of(
                    "div",
                    Element.of(
                        "p",
                        Element.of(
                                "strong", "✗ " + evidence.subject() + " breaks " + promise + ". ")
                            .as("violated"),
                        Markup.text(violated.witness().explanation())))
                .as("callout");
        callouts.add(
            counterexample == null
                ? callout
                : callout.add(
                    Element.of(
                        "p",
                        Element.of("a", "The run and its replay command")
                            .with("href", "#" + section))));
      }
    }
    return callouts;
  }

  private Element conflicts() {
    Table table =
        Table.stacking(
            "Conflicting requirements, and the nearest possible values",
            Column.phrases("For"),
            Column.phrases("Relax one of"),
            Column.phrases("Required and possible"),
            Column.phrases("Because"));
    for (Conflict each : design.conflicts()) {
      table.row(
          Element.of("strong", each.id()),
          String.join(", ", each.requirements()),
          Element.of(
                  "ul",
                  items(
                      each.numbers().stream()
                          .map(number ->
                              number.name()
                                  + ": "
                                  + QuantityWords.value(number.value(), number.unit()))
                          .toList()))
              .as("bare"),
          Markup.all(
              each.missed().isEmpty() ? Markup.none() : missed(each),
              Html.noted(each.explanation(), each.theorem())));
    }
    return table.drawn();
  }

  /** The values of the nearest design, which miss the requirements. */
  private static Markup missed(Conflict conflict) {
    return Markup.all(
        Element.of("strong", "The nearest design: " + conflict.missedSentence() + ". "),
        Element.of("br"));
  }

  private Element classes() {
    Table table =
        Table.stacking(
            "Data classes: engines and what clients see, from the best region to the worst. "
                + DesignWords.COUNTED_OUTAGES,
            Column.words("Class"),
            Column.words("Runs on"),
            Column.phrases("Survives"),
            Column.names("Reads, p99"),
            Column.names("Writes, p99"),
            Column.names("Stale reads"),
            Column.names("Unavailable a year"),
            Column.names("Simulated"));
    for (int i = 0; i < design.classes().size(); i++) {
      table.row(row(summary.classes().get(i), design.classes().get(i), i));
    }
    return table.drawn();
  }

  private Object[] row(ClassSummary row, ClassDesign dataClass, int number) {
    Objectives asked = dataClass.objectives();
    Availability worst = ClassSummary.worst(dataClass).orElse(null);
    return new Object[] {
      Element.of("a", row.id()).with("href", "#class-" + number),
      two(
          row.engine(),
          row.copies().replaceFirst(" ", row.copies().startsWith("1 ") ? " copy " : " copies ")),
      survives(row),
      two(row.reads(), asked(asked == null ? null : asked.readP99Ms())),
      two(row.writes(), asked(asked == null ? null : asked.writeP99Ms())),
      two(row.staleReads(), asked(asked == null ? null : asked.stalenessMs())),
      two(
          worst == null ? row.availability() : AvailabilityWords.downtime(worst),
          asked == null || asked.availability() == null
              ? ""
              : QuantityWords.percent(asked.availability()) + " asked"),
      simulation.verdict(dataClass)
    };
  }

  /** The largest failure that it survives, with others and the pause in small print. */
  private static Markup survives(ClassSummary row) {
    List<String> words = new ArrayList<>(List.of(row.survives().split("; ")));
    String first = words.removeFirst();
    if (!row.pause().equals("none")) {
      words.add("pause of " + row.pause());
    }
    return two(first, String.join("; ", words));
  }

  private static String asked(@Nullable Double millis) {
    return millis == null ? "" : FailureWords.time(millis) + " asked";
  }

  /** A text with a second one in small print. */
  private static Markup two(String first, String second) {
    return second.isEmpty() ? Markup.text(first) : Html.noted(first, second);
  }

  private Element transactions() {
    List<Element> items = new ArrayList<>();
    for (TransactionDesign each : design.transactions()) {
      List<String> steps = each.steps().stream().map(TransactionsSection::name).toList();
      DoubleSummaryStatistics tails =
          each.latency().stream().mapToDouble(TransactionDesign.Latency::p99Ms).summaryStatistics();
      items.add(
          Element.of(
              "li",
              Element.of("a", each.id()).with("href", "#transactions"),
              Markup.text(
                  ": %s%s (%s)"
                      .formatted(
                          DesignWords.of(each.pattern()),
                          tails.getCount() == 0 ? "" : ", p99 " + ClassSummary.range(tails),
                          QuantityWords.list(steps)))));
    }
    return Element.of("ul", items).as("plain");
  }
}
