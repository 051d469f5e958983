package dev.synod.pages.design;

import dev.synod.core.evidence.Evidence;
import dev.synod.core.evidence.Evidence.Finding;
import dev.synod.core.guarantee.Consistency;
import dev.synod.core.guarantee.Verdict;
import dev.synod.design.architecture.ClassDesign;
import dev.synod.design.architecture.ClassDesign.Invariant;
import dev.synod.design.architecture.Objectives;
import dev.synod.report.evidence.Verdicts;
import dev.synod.report.html.Element;
import dev.synod.report.html.Html;
import dev.synod.report.html.Markup;
import dev.synod.report.html.Table;
import dev.synod.report.html.Table.Column;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The guarantees of a data class for its users, each with its simulation result. Inner guarantees
 * of the protocol, such as election safety, are folded while they hold.
 */
final class GuaranteesSection {

  /** The id of the guarantee that clients are answered during a failure. */
  private static final String SURVIVAL = "survival";

  private static final String STALENESS = "staleness";

  private final ClassDesign dataClass;
  private final Optional<Evidence> evidence;

  /** The guarantees in words, by id. */
  private final Map<String, String> promises = new LinkedHashMap<>();

  GuaranteesSection(ClassDesign dataClass, Optional<Evidence> evidence) {
    this.dataClass = dataClass;
    this.evidence = evidence;
    for (Consistency each : dataClass.claims()) {
      promises.put(
          each.id(), QuantityWords.title(each) + ": " + QuantityWords.uncapital(each.statement()));
    }
    for (Invariant each : dataClass.invariants()) {
      promises.put(each.id(), "Invariant: " + each.expr());
    }
    Objectives objectives = dataClass.objectives();
    if (objectives != null && objectives.stalenessMs() != null) {
      promises.put(
          STALENESS,
          "Reads see writes after " + FailureWords.time(objectives.stalenessMs()) + " at most");
    }
    promises.put(SURVIVAL, "Survives " + new FailureWords(dataClass).survives());
  }

  /** A table with the guarantees, and with inner guarantees that do not hold. */
  Element table() {
    Table table =
        evidence.isPresent()
            ? Table.small(
                "Guarantees",
                Column.words("Guarantee"),
                Column.names("Simulated"),
                Column.names("Rehearsed"))
            : Table.small(
                "Guarantees; not simulated", Column.words("Guarantee"), Column.names("Rehearsed"));
    promises.forEach((id, promise) -> {
      Markup words = Markup.text(promise);
      Markup rehearsed = RehearsalParts.cell(dataClass.id(), id);
      evidence.ifPresentOrElse(
          found -> table.row(words, verdict(id, found), rehearsed),
          () -> table.row(words, rehearsed));
    });
    evidence.ifPresent(found ->
        found.findings().stream()
            .filter(finding -> !promises.containsKey(finding.guarantee().id()))
            .filter(finding -> !(finding.verdict() instanceof Verdict.Holds))
            .forEach(finding ->
                table.row(
                    finding.guarantee().statement(),
                    verdict(finding.guarantee().id(), found),
                    Markup.none())));
    return table.drawn();
  }

  private static Markup verdict(String id, Evidence evidence) {
    return SimulationResults.verdict(
        evidence.findings().stream().filter(each -> each.guarantee().id().equals(id)).toList(),
        evidence);
  }

  /** The inner guarantees that hold, folded; nothing without a simulation. */
  Markup inner() {
    List<Finding> inner = new ArrayList<>();
    evidence.ifPresent(found ->
        found.findings().stream()
            .filter(finding -> !promises.containsKey(finding.guarantee().id()))
            .filter(finding -> finding.verdict() instanceof Verdict.Holds)
            .forEach(inner::add));
    if (inner.isEmpty()) {
      return Markup.none();
    }
    Table table =
        Table.stacking(
            "What " + DesignWords.replication(dataClass) + " guarantees internally",
            Column.names("Guarantee"),
            Column.words("Statement"),
            Column.words("Source"),
            Column.names("Simulated"));
    inner.forEach(each ->
        table.row(
            each.guarantee().id(),
            each.guarantee().statement(),
            each.guarantee().source(),
            Verdicts.mark(each.verdict())));
    return Html.fold(
        DesignWords.count(inner.size(), "inner guarantee")
            + (inner.size() == 1 ? " holds" : " hold"),
        table.drawn());
  }
}
