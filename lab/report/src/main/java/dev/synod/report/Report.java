package dev.synod.report;

import dev.synod.core.evidence.Comparison;
import dev.synod.core.evidence.Counterexample;
import dev.synod.core.evidence.Evidence;
import dev.synod.core.guarantee.Witness;
import dev.synod.core.history.Call;
import dev.synod.design.architecture.Design;
import dev.synod.partitioning.quality.Survey;
import dev.synod.report.design.DesignSections;
import dev.synod.report.evidence.ClaimsSection;
import dev.synod.report.evidence.CounterexampleSection;
import dev.synod.report.evidence.FaultsSection;
import dev.synod.report.evidence.LatencyTable;
import dev.synod.report.evidence.Verdicts;
import dev.synod.report.html.Element;
import dev.synod.report.html.Html;
import dev.synod.report.html.HtmlWriter;
import dev.synod.report.html.Markup;
import dev.synod.report.html.Page;
import dev.synod.report.html.StyleSheet;
import dev.synod.report.picture.CyclePicture;
import dev.synod.report.picture.HistoryPicture;
import dev.synod.report.plot.LatencyPlot;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes reports as HTML that is also well-formed XML, to be stored in UTF-8. Equal arguments give
 * equal pages.
 */
public final class Report {

  private static final String CLOSING =
      "Written by Synod. A simulation without violations is evidence for the seeds, faults and"
          + " operations counted here, and no proof beyond them.";

  private Report() {}

  /**
   * The page of a design.
   *
   * @param design the design
   * @param evidence simulation results, each with the id of a data class as its subject; empty
   *     without a simulation
   */
  public static String html(Design design, List<Evidence> evidence) {
    DesignSections about = new DesignSections(design, evidence);
    List<Page.Section> sections = new ArrayList<>();
    sections.add(about.overview());
    sections.addAll(violations(evidence));
    sections.addAll(about.details());
    List<Markup> reference = new ArrayList<>(about.reference());
    if (!evidence.isEmpty()) {
      reference.add(Html.fold("What was simulated", ClaimsSection.budget(evidence)));
      reference.add(
          Html.fold("Faults that took effect", Markup.all(FaultsSection.of(evidence).content())));
    }
    Element onPaper = Element.of("p", "Omitted in print; see the page on a screen.");
    sections.add(
        new Page.Section(
            "reference", "Reference", List.of(onPaper.as("paper"), Html.folds(reference))));
    return Page.write(design.design().system() + " – Synod", about.top(), sections, CLOSING);
  }

  /** The page of simulation results, such as those of protocols. */
  public static String html(List<Evidence> evidence) {
    String name = String.join(", ", evidence.stream().map(Evidence::subject).toList());
    List<Markup> top =
        List.of(
            Element.of("p", "Synod, proof").as("kicker"),
            Element.of("h1", name),
            Element.of("p", Verdicts.sentence(evidence)).as("lead"));
    List<Page.Section> sections = new ArrayList<>();
    sections.add(ClaimsSection.of(evidence));
    List<Markup> latencies = new ArrayList<>();
    for (Evidence one : evidence) {
      if (!one.latencies().isEmpty()) {
        latencies.add(Element.of("h3", one.subject()));
        latencies.add(LatencyTable.of(one.subject(), rows(one)));
      }
    }
    if (!latencies.isEmpty()) {
      sections.add(new Page.Section("latency", "Latency", latencies));
    }
    sections.add(FaultsSection.of(evidence));
    sections.addAll(violations(evidence));
    return Page.write(name + " – Synod", top, sections, CLOSING);
  }

  /** The page of a checked history. */
  public static String html(CheckedHistory checked) {
    return HistoryPage.write(checked);
  }

  /**
   * A standalone SVG picture of calls.
   *
   * @param impossible the call that no order explains; null if there is none
   * @param stateBefore the state before that call; empty if not known
   */
  public static String svg(List<Call> calls, @Nullable Call impossible, String stateBefore) {
    return standalone(HistoryPicture.of("calls", calls, impossible, stateBefore).drawing());
  }

  /** A standalone SVG picture of a cycle of transactions. */
  public static String svg(Witness.OfCycle cycle) {
    return standalone(CyclePicture.of("cycle", cycle).drawing());
  }

  /**
   * The page of a partitioning scheme.
   *
   * @param scheme the name of the scheme
   * @param source the origin of the keys
   * @param survey the measurements
   */
  public static String html(String scheme, String source, Survey survey) {
    return PartitioningPage.write(scheme, source, survey);
  }

  /** The page of a quorum system and its strategy. */
  public static String html(QuorumSummary summary) {
    return QuorumPage.write(summary);
  }

  /** The page that compares protocols, of which there is at least one. */
  public static String html(Comparison comparison) {
    return new ComparisonPage(comparison).write();
  }

  private static List<LatencyPlot.Row> rows(Evidence evidence) {
    return evidence.latencies().stream()
        .map(latency ->
            new LatencyPlot.Row(
                latency.region(), latency.operation(), latency.predicted(), latency.simulated()))
        .toList();
  }

  private static List<Page.Section> violations(List<Evidence> evidence) {
    List<Page.Section> sections = new ArrayList<>();
    for (int i = 0; i < evidence.size(); i++) {
      Counterexample counterexample = evidence.get(i).counterexample();
      if (counterexample != null) {
        String id = "violation-" + i;
        sections.add(CounterexampleSection.of(id, evidence.get(i).subject(), counterexample));
      }
    }
    return sections;
  }

  /** A picture with its own style sheet and a background. */
  private static String standalone(Element drawing) {
    String[] view = drawing.attributes().getOrDefault("viewBox", "0 0 0 0").split(" ", -1);
    List<Markup> content = new ArrayList<>();
    content.add(Element.of("style", StyleSheet.ofPictures()));
    content.add(
        Element.of("rect")
            .as("ground")
            .with("x", view[0])
            .with("y", view[1])
            .with("width", view[2])
            .with("height", view[3]));
    content.addAll(drawing.content());
    return HtmlWriter.piece(new Element(drawing.name(), drawing.attributes(), content)) + "\n";
  }
}
